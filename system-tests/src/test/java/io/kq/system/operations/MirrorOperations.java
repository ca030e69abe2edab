package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The cluster mirrors a further node, and takes over its topics, while both sides are killed. */
final class MirrorOperations implements AutoCloseable {

    static final Operation OPERATION =
            Operation.of(
                            "mirror",
                            "kill -9 on both sides of a mirror, and during its cutovers",
                            (run, roles) -> perform(run.load(), run.testbed(), roles.victim()))
                    .needing(Feature.MIRROR)
                    .excluding(Feature.TLS, Feature.SASL);

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String MIRROR = "source";
    private static final String PROMOTED = "mirror-promoted";
    private static final String FAILED_OVER = "mirror-failed-over";
    private static final String GROUP = "mirror-readers";

    /** The source enforces ACLs only so that it can be fenced. */
    private static final List<String> ACCEPTED = List.of("access");

    private static final MirrorCommand PROMOTE =
            new MirrorCommand.Promote(List.of(PROMOTED), true, TIMEOUT, ACCEPTED);

    private final ClusterUnderLoad load;
    private final Cluster source;
    private final Admin sourceAdmin;
    private final KafkaProducer<String, String> producer;

    /** What a read_committed consumer of both topics must see. */
    private final List<String> committed = new CopyOnWriteArrayList<>();

    private MirrorOperations(ClusterUnderLoad load, Cluster source) {
        this.load = load;
        this.source = source;
        this.producer = transactional(source, "mirror-writer");
        this.sourceAdmin = Admin.create(Map.of("bootstrap.servers", source.bootstrap()));
    }

    private static KafkaProducer<String, String> transactional(Cluster cluster, String id) {
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "transactional.id",
                                id,
                                "transaction.timeout.ms",
                                600_000,
                                "max.block.ms",
                                TIMEOUT.toMillis()),
                        new StringSerializer(),
                        new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void perform(ClusterUnderLoad load, Testbed testbed, NodeProcess victim)
            throws IOException {
        try (Cluster source =
                Cluster.prepare(
                        testbed.directory().resolve("mirror-source"),
                        1,
                        Map.of(
                                "num.partitions",
                                Integer.toString(Schedule.NODES),
                                "coordination.shards",
                                "1",
                                "authorization.enabled",
                                "true",
                                "super.users",
                                "User:ANONYMOUS"))) {
            source.startDeadNodes();
            Files.writeString(
                    testbed.directory().resolve(MIRROR + ".properties"),
                    "bootstrap.servers=" + source.bootstrap());
            try (MirrorOperations operations = new MirrorOperations(load, source)) {
                operations.copy(victim);
                operations.promote();
                operations.failOver();
            }
        }
    }

    private void copy(NodeProcess victim) {
        AclBinding readers =
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, PROMOTED, PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:*", "*", AclOperation.READ, AclPermissionType.ALLOW));
        sourceAdmin
                .createAcls(List.of(readers))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        transact(true);
        run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false, ACCEPTED)).join();
        load.begin("kill -9 of a mirror's leader and of its source", victim);
        CompletableFuture<Void> killed = new CompletableFuture<>();
        AtomicInteger count = new AtomicInteger();
        CompletableFuture<Void> traffic =
                CompletableFuture.runAsync(() ->
                        eventually(
                                "the kills are over",
                                TIMEOUT,
                                () -> {
                                    transact(count.incrementAndGet() % 3 != 0);
                                    return killed.isDone();
                                }));
        try {
            awaitMoreRecords();
            victim.kill();
            load.awaitFailover(victim);
            awaitMoreRecords();
            source.node(0).kill();
            victim.start();
            source.startDeadNodes();
            victim.awaitReady();
            awaitMoreRecords();
        } finally {
            killed.complete(null);
        }
        traffic.join();
        load.tookEffect("the copies went on after each kill");
        load.awaitHealed();
        verify();
    }

    /** An open transaction holds the first step, and one with only an offset the last. */
    private void promote() {
        try (KafkaProducer<String, String> holder = transactional(source, "mirror-holder");
                KafkaConsumer<String, String> reader = consumer(source)) {
            TopicPartition first = new TopicPartition(PROMOTED, 0);
            reader.commitSync(Map.of(first, new OffsetAndMetadata(0)));
            holder.beginTransaction();
            holder.sendOffsetsToTransaction(
                    Map.of(first, new OffsetAndMetadata(1)), reader.groupMetadata());
            producer.beginTransaction();
            committed.addAll(sendToAll(producer, "during the promotion"));

            interruptPromotion("waits for the copies", () -> true);
            load.awaitHealed();
            producer.commitTransaction();
            interruptPromotion(
                    "has fenced the source",
                    () -> sourceAdmin.describeAcls(AclBindingFilter.ANY).values().get().size() > 1);
            load.awaitHealed();
            interruptPromotion("has sealed the logs", this::freezeIfSealed);
            holder.commitTransaction();
        }
        repeat(PROMOTE);
        load.awaitHealed();
        try (KafkaConsumer<String, String> reader = consumer(load.cluster())) {
            assertThat(reader.committed(Set.of(new TopicPartition(PROMOTED, 0))).values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly(1L);
        }
        verify();
    }

    private void interruptPromotion(String step, Callable<Boolean> reached) {
        NodeProcess controller = load.controller();
        CompletableFuture<MirrorTask> promotion = begin(load.admin(), PROMOTE);
        eventually("the promotion " + step, TIMEOUT, () -> promotion.isDone() || reached.call());
        assertThat(promotion).isNotDone();

        load.begin("kill -9 of the controller and the source when a promotion " + step, controller);
        controller.kill();
        source.node(0).kill();
        promotion.cancel(false);
        source.node(0).start();
        load.awaitFailover(controller);
        controller.start();
        source.node(0).awaitReady();
        awaitRestart(controller);
    }

    /** Each attempt unseals the logs again, unless it is waiting for the source. */
    private boolean freezeIfSealed() {
        if (!isSealed()) {
            return false;
        }
        source.node(0).pause();
        if (isSealed()) {
            return true;
        }
        source.node(0).resume();
        return false;
    }

    private boolean isSealed() {
        return describe().count(MirrorPartition.State.SEALED) > 0;
    }

    private void failOver() {
        producer.beginTransaction();
        var _ = producer.send(new ProducerRecord<>(FAILED_OVER, "undecided"));
        eventually(
                "an open transaction is copied",
                TIMEOUT,
                () ->
                        describe().partitions().stream()
                                .anyMatch(one -> one.stableOffset() < one.endOffset()));
        source.node(0).kill();
        NodeProcess controller = load.controller();
        NodeProcess other = load.cluster().node((controller.id() + 1) % Schedule.NODES);
        MirrorCommand command = new MirrorCommand.Failover(List.of(), TIMEOUT);
        load.begin("kill -9 of the controller during a failover", controller);
        try (KqAdmin direct =
                KqAdmin.open(
                        load.plan().client(List.of(controller.address()), "failover", TIMEOUT))) {
            // The abort marker waits for this replica.
            other.pause();
            CompletableFuture<MirrorTask> failover = begin(direct, command);
            controller.kill();
            other.resume();
            assertThat(failover.cancel(false)).as("it was under way: %s", failover).isTrue();
        }
        load.awaitFailover(controller);
        controller.start();
        repeat(command);
        awaitRestart(controller);
        load.awaitHealed();
        try (KafkaProducer<String, String> moved =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", load.cluster().bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
            committed.addAll(sendToAll(moved, "moved"));
        }
        assertThat(readAll()).isEqualTo(committed.stream().sorted().toList());
        assertThatThrownBy(() -> run(new MirrorCommand.Delete(false)).join())
                .as("with a promoted topic, while the source is down")
                .hasMessageContaining("Cannot check the source for late writes");
        run(new MirrorCommand.Delete(false, true)).join();
    }

    /** Returns when the command has run for a second. */
    private static CompletableFuture<MirrorTask> begin(KqAdmin admin, MirrorCommand command) {
        CompletableFuture<MirrorTask> running = new CompletableFuture<>();
        CompletableFuture<MirrorTask> result =
                admin.mirrors().run(MIRROR, command, running::complete);
        CompletableFuture.anyOf(running, result).join();
        return result;
    }

    /** As an operator does after an interruption. */
    private void repeat(MirrorCommand command) {
        eventually(command + " succeeds", TIMEOUT, () -> run(command).join().done());
    }

    private void awaitRestart(NodeProcess controller) {
        controller.awaitReady();
        load.tookEffect("another controller took over");
    }

    private void transact(boolean commits) {
        producer.beginTransaction();
        List<String> values =
                sendToAll(producer, commits ? "committed " + committed.size() : "aborted");
        if (commits) {
            producer.commitTransaction();
            committed.addAll(values);
        } else {
            producer.abortTransaction();
        }
    }

    private static List<TopicPartition> partitions() {
        return Stream.of(PROMOTED, FAILED_OVER)
                .flatMap(topic ->
                        IntStream.range(0, Schedule.NODES)
                                .mapToObj(index -> new TopicPartition(topic, index)))
                .toList();
    }

    private static List<String> sendToAll(KafkaProducer<String, String> sender, String text) {
        List<String> values = new ArrayList<>();
        for (TopicPartition partition : partitions()) {
            String value = partition + " " + text;
            values.add(value);
            var _ =
                    sender.send(
                            new ProducerRecord<>(
                                    partition.topic(), partition.partition(), "", value));
        }
        sender.flush();
        return values;
    }

    private List<String> readAll() {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> reader = consumer(load.cluster())) {
            reader.assign(partitions());
            reader.seekToBeginning(partitions());
            eventually(
                    "the last record of each partition is read",
                    TIMEOUT,
                    () -> {
                        reader.poll(Duration.ofMillis(100))
                                .forEach(record -> values.add(record.value()));
                        return values.stream().filter(value -> value.endsWith("moved")).count()
                                >= partitions().size();
                    });
        }
        return values.stream().sorted().toList();
    }

    private static KafkaConsumer<String, String> consumer(Cluster cluster) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        GROUP,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private void awaitMoreRecords() {
        long highest =
                describe().partitions().stream()
                        .mapToLong(MirrorPartition::endOffset)
                        .max()
                        .orElseThrow();
        eventually(
                "every copy grows",
                TIMEOUT,
                () ->
                        describe().partitions().stream()
                                .allMatch(one -> one.endOffset() > Math.max(0, highest)));
    }

    private void verify() {
        // A partition is not compared if a restarted node takes its leadership back meanwhile.
        load.workload().electPreferred();
        assertThat(run(new MirrorCommand.Verify(List.of(), ACCEPTED)).join().differences())
                .isEmpty();
    }

    private MirrorDescription describe() {
        return load.admin().mirrors().describe(MIRROR).join();
    }

    private CompletableFuture<MirrorTask> run(MirrorCommand command) {
        return load.admin().mirrors().run(MIRROR, command);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        sourceAdmin.close(Duration.ZERO);
    }
}
