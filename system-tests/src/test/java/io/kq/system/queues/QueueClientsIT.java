package io.kq.system.queues;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.queues.Queue.take;
import static io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_ACCEPT;
import static io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_UNSPECIFIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.kq.client.ClientConfig;
import io.kq.client.Delivery;
import io.kq.client.KqAdmin;
import io.kq.client.KqShareConsumer;
import io.kq.client.admin.ShareGroupDescription.Partition;
import io.kq.client.share.AcknowledgeType;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.Acknowledgement;
import io.kq.v1.JoinRequest;
import io.kq.v1.ReceiveRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Queues through bare stubs, the Java client and the command line, on three nodes. */
@Tag("rotation")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QueueClientsIT {

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static ClientConfig client;
    private static KqAdmin admin;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
        client = ClientConfig.of(cluster.bootstrap());
        admin = KqAdmin.open(client);
        shell = Shell.in(directory).against(cluster).embeddingCommands();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static Queue queue(String name, int partitionCount) {
        return new Queue(client, admin, name, partitionCount).create(Map.of());
    }

    private static String kq(String arguments) {
        Ran ran = shell.run("kq " + arguments);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.out();
    }

    @Test
    void membersShareRecordsAndClosingReleasesTheUnsettledOnes() {
        Queue queue = queue("shared", 3);
        queue.produce(30);
        Set<String> accepted = new HashSet<>();
        try (KqShareConsumer second = queue.consumer()) {
            List<String> abandoned;
            try (KqShareConsumer first = queue.consumer()) {
                List<Delivery> held = take(first, 2);
                abandoned = held.stream().map(Queue::text).toList();
                held.get(0).renew();
                first.commit();
                for (Delivery job : take(second, 28)) {
                    accepted.add(Queue.text(job));
                    job.accept();
                    assertThatIllegalStateException().isThrownBy(job::release);
                }
                second.commit();
                assertThat(accepted).hasSize(28).doesNotContainAnyElementsOf(abandoned);
                assertThat(queue.total(Partition::inFlight)).isEqualTo(2);
            }
            List<Delivery> again = take(second, 2);
            assertThat(again).map(Queue::text).containsExactlyInAnyOrderElementsOf(abandoned);
            assertThat(again).allMatch(job -> job.deliveryCount() == 2);
            again.forEach(Delivery::accept);
        }
        assertThat(queue.total(Partition::backlog)).isZero();
        assertThat(queue.describe().members()).isEmpty();
    }

    @Test
    void aBackupHasTheStartOffsetOfAQueue() throws IOException {
        Queue queue = queue("saved", 1);
        queue.produce(3);
        try (KqShareConsumer consumer = queue.consumer()) {
            take(consumer, 3).forEach(Delivery::accept);
            consumer.commit();
        }
        Path file = directory.resolve("queues.backup");

        assertThat(kq("cluster backup " + file)).contains("share group");

        assertThat(BackupFile.read(file).groups())
                .filteredOn(group -> group.id().equals("saved"))
                .singleElement()
                .satisfies(group ->
                        assertThat(group.shareOffsets().orElseThrow().values())
                                .containsExactly(new ShareOffset(3, ShareOffset.NEW_EPOCH)));
    }

    @Test
    void bareStubsWorkThroughOneNodeAndADisconnectReleasesTheirRecords() {
        Queue queue = queue("bare", 3);
        queue.produce(3);
        ManagedChannel channel =
                Grpc.newChannelBuilder(
                                cluster.node(0).address(), InsecureChannelCredentials.create())
                        .build();
        try {
            var stub = ShareGroupServiceGrpc.newBlockingStub(channel);
            String member =
                    stub.join(JoinRequest.newBuilder().setGroup("bare").addTopics("bare").build())
                            .next()
                            .getMemberId();
            ReceiveRequest receive =
                    ReceiveRequest.newBuilder()
                            .setGroup("bare")
                            .setMemberId(member)
                            .addTopics("bare")
                            .setMaxWaitMs(30_000)
                            .build();
            for (int i = 0; i < 3; i++) {
                assertThat(stub.receive(receive).getDeliveriesList()).hasSize(1);
            }
            Acknowledgement accept =
                    Acknowledgement.newBuilder().setType(ACKNOWLEDGE_TYPE_ACCEPT).build();
            for (int partition = 0; partition < 3; partition++) {
                checkRejections(stub, acknowledge(member, partition), accept);
            }
            for (int partition = 0; partition < 2; partition++) {
                var _ =
                        stub.acknowledge(
                                acknowledge(member, partition).addAcknowledgements(accept).build());
            }
        } finally {
            channel.shutdownNow();
        }
        eventually("the member leaves", () -> queue.describe().members().isEmpty());
        eventually("its record is released", () -> queue.total(Partition::inFlight) == 0);
        assertThat(queue.total(Partition::backlog)).isOne();
    }

    private static AcknowledgeRequest.Builder acknowledge(String member, int partition) {
        return AcknowledgeRequest.newBuilder()
                .setGroup("bare")
                .setMemberId(member)
                .setTopic("bare")
                .setPartition(partition);
    }

    private static void checkRejections(
            ShareGroupServiceGrpc.ShareGroupServiceBlockingStub stub,
            AcknowledgeRequest.Builder request,
            Acknowledgement accept) {
        Map.of(
                        request.clone().setMemberId("other").addAcknowledgements(accept).build(),
                        ErrorCode.INVALID_RECORD_STATE,
                        request.clone()
                                .addAcknowledgements(accept.toBuilder().setLastOffset(1))
                                .build(),
                        ErrorCode.INVALID_RECORD_STATE,
                        request.clone()
                                .addAcknowledgements(accept.toBuilder().setLastOffset(-1))
                                .build(),
                        ErrorCode.INVALID_ARGUMENT,
                        request.clone()
                                .addAcknowledgements(accept)
                                .addAcknowledgements(accept)
                                .build(),
                        ErrorCode.INVALID_ARGUMENT,
                        request.clone()
                                .addAcknowledgements(
                                        accept.toBuilder().setType(ACKNOWLEDGE_TYPE_UNSPECIFIED))
                                .build(),
                        ErrorCode.INVALID_ARGUMENT,
                        request.clone()
                                .addAcknowledgements(accept.toBuilder().setReceipt(1))
                                .build(),
                        ErrorCode.INVALID_RECORD_STATE,
                        request.clone().setPartition(3).addAcknowledgements(accept).build(),
                        ErrorCode.PARTITION_NOT_FOUND)
                .forEach((bad, code) ->
                        assertThat(rejection(() -> stub.acknowledge(bad)).code())
                                .as(bad.toString())
                                .isEqualTo(code));
    }

    private static RejectedException rejection(Runnable call) {
        Throwable failure = catchThrowable(call::run);
        assertThat(failure).isNotNull();
        return RejectionCodec.fromThrowable(failure);
    }

    @Test
    void kafkasShareConsumerGetsWhatAGrpcMemberReleases() {
        Queue queue = queue("mixed", 1);
        queue.produce(4);
        StringDeserializer text = new StringDeserializer();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "mixed");
        try (KqShareConsumer own = queue.consumer();
                var kafka = new KafkaShareConsumer<>(settings, text, text)) {
            List<Delivery> held = take(own, 2);
            held.get(0).accept();
            held.get(1).release();
            own.commit();
            kafka.subscribe(List.of("mixed"));
            List<String> values = new ArrayList<>();
            eventually(
                    "the other records",
                    () -> {
                        kafka.poll(Duration.ofMillis(200)).forEach(one -> values.add(one.value()));
                        return values.size() >= 3;
                    });
            assertThat(values).containsExactlyInAnyOrder("job-1", "job-2", "job-3");
            assertThat(queue.describe().members()).hasSize(2);
        }
    }

    @Test
    void aStallAtTheLimitShowsInHealthAndToTheMember() {
        Queue queue = new Queue(client, admin, "stalled", 1);
        queue.configure(
                Map.of(
                        "share.partition.max.record.locks",
                        "100",
                        "errors.deadletterqueue.topic.name",
                        "dlq.missing"));
        queue.create(Map.of()).produce(101);
        String why = "0 in backoff, 100 waiting for their dead letters";
        try (KqShareConsumer consumer = queue.consumer()) {
            take(consumer, 100).forEach(Delivery::reject);
            eventually(
                    "the member learns why",
                    () -> {
                        assertThat(consumer.poll(Duration.ofMillis(200))).isEmpty();
                        return consumer.trouble()
                                .filter(e -> e.getMessage().contains(why))
                                .isPresent();
                    });
            eventually(
                    "health says why",
                    () -> {
                        String health = shell.run("kq cluster health -o json").out();
                        return health.contains("queue_stalled") && health.contains(why);
                    });
            queue.configure(Map.of("share.partition.max.record.locks", "200"));
            assertThat(Queue.text(take(consumer, 1).get(0))).isEqualTo("job-100");
        }
    }

    @Test
    void backoffsBeyondTheLimitBlockNothingAndAnOperatorEndsThem() {
        Queue queue = new Queue(client, admin, "waiting", 3);
        queue.configure(
                Map.of(
                        "share.partition.max.record.locks",
                        "100",
                        "share.release.backoff.mode",
                        "fixed",
                        "share.release.backoff.ms",
                        "3600000"));
        queue.create(Map.of()).produce(450);
        try (KqShareConsumer consumer = queue.consumer()) {
            for (int i = 0; i < 9; i++) {
                take(consumer, 50).forEach(Delivery::release);
            }
            consumer.commit();
            assertThat(kq("groups retry-now waiting"))
                    .isEqualTo("Ended the backoff of 450 records.\n");
            for (int i = 0; i < 9; i++) {
                List<Delivery> again = take(consumer, 50);
                assertThat(again).allMatch(job -> job.deliveryCount() == 2);
                again.forEach(Delivery::accept);
            }
        }
        assertThat(queue.total(Partition::backlog)).isZero();
    }

    @Test
    void consumerGroupsIdIsRejected() {
        Queue queue = queue("taken", 1);
        kq("groups reset-offsets taken --topic taken --to-earliest --execute");
        try (KqShareConsumer consumer = queue.consumer()) {
            assertThat(rejection(() -> consumer.poll(Duration.ofSeconds(30))).code())
                    .isEqualTo(ErrorCode.GROUP_NOT_FOUND);
        }
        assertThat(shell.run("kq groups delete taken --share").exitCode()).isEqualTo(3);
    }

    @Test
    void commandLineDescribesResetsAndDeletesAShareGroup() {
        queue("typed", 1).produce(3);
        assertThat(kq("consume typed --group typed --share --max-messages 2"))
                .isEqualTo("job-0\njob-1\n");
        assertThat(kq("groups describe typed")).containsPattern("typed +typed +0 +2 +1 +0 +0 +0\n");
        assertThat(kq("groups describe typed -o json"))
                .contains("\"type\":\"share\"", "\"startOffset\":2,\"backlog\":1,\"inFlight\":0");
        assertThat(kq("kafka-share-groups.sh --list").lines())
                .contains("typed")
                .doesNotContain("taken");
        kq("groups reset-offsets typed --all-topics --shift-by -1 --execute");
        assertThat(
                        kq(
                                "kafka-console-share-consumer.sh --topic typed --group typed"
                                        + " --max-messages 1 --property print.delivery=true"))
                .isEqualTo("Delivery:1\tjob-1\n");
        assertThat(kq("groups delete-offsets typed --topic typed")).contains("Successful");
        assertThat(kq("groups describe typed -o json")).contains("\"partitions\":[]");
        kq("groups delete typed");
        assertThat(kq("groups list --share").lines()).doesNotContain("typed");
    }

    @Test
    void redriveRestoresTheRecordOnce() {
        Queue queue = new Queue(client, admin, "copied", 1);
        queue.addDeadLetterTopic(true);
        queue.create(Map.of()).produce(2);
        kq("consume copied --group copied --share --reject --max-messages 2");
        eventually("two dead letters", () -> queue.total(Partition::deadLetters) == 2);
        assertThat(kq("dead-letters list copied"))
                .containsPattern("copied-0 +1 +1 +pending +key-1 +job-1");
        assertThat(kq("dead-letters redrive copied --max-messages 1")).contains("Sent back 1 ");
        assertThat(kq("dead-letters redrive copied")).contains("Sent back 1 ");
        assertThat(kq("dead-letters redrive copied")).contains("Sent back 0 ");
        assertThat(kq("dead-letters list copied")).isEmpty();
        assertThat(kq("dead-letters list copied --all -o jsonl").lines())
                .hasSize(2)
                .allMatch(line -> line.contains("\"redriven\":true"));
        assertThat(kq("consume copied --partition 0 --offset 2 --until-end -f %k,%v,%h\\\\n"))
                .isEqualTo(kq("consume copied --from-beginning --max-messages 2 -f %k,%v,%h\\\\n"))
                .contains("key-1,job-1,trace");
    }

    @Test
    void redriveWithoutCopiesReadsTheSourceAndStopsWhereItIsGone() {
        Queue queue = new Queue(client, admin, "bare-letters", 1);
        queue.addDeadLetterTopic(false);
        queue.create(Map.of()).produce(2);
        kq("consume bare-letters --group bare-letters --share --reject --max-messages 2");
        eventually("two dead letters", () -> queue.total(Partition::deadLetters) == 2);
        admin.deleteRecords(Map.of(new TopicPartition("bare-letters", 0), 1L)).join();
        Ran stopped = shell.run("kq dead-letters redrive bare-letters");
        assertThat(stopped.exitCode()).isEqualTo(3);
        assertThat(stopped.err())
                .contains(
                        "holds no copy, and offset 0 of bare-letters-0 no longer", "--skip-failed");
        assertThat(kq("dead-letters redrive bare-letters --skip-failed"))
                .isEqualTo("Sent back 1 dead letter, and skipped 1.\n");
        assertThat(kq("consume bare-letters --partition 0 --offset 2 --until-end"))
                .isEqualTo("job-1\n");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void consumerFollowsAKilledLeaderAndLearnsOfItsLostLock() {
        Queue queue = queue("failover", 1);
        queue.produce(2);
        try (KqShareConsumer consumer = queue.consumer()) {
            List<Delivery> held = take(consumer, 2);
            held.get(0).accept();
            consumer.commit();
            cluster.node(admin.describeTopic("failover").join().partitions().get(0).leader())
                    .kill();
            var lost = held.get(1).acknowledge(AcknowledgeType.ACCEPT);
            assertThat(rejection(consumer::commit)).isNotNull();
            assertThat(lost).isCompletedExceptionally();
            Delivery again = take(consumer, 1).get(0);
            assertThat(Queue.text(again)).isEqualTo("job-1");
            again.accept();
            consumer.commit();
        }
    }
}
