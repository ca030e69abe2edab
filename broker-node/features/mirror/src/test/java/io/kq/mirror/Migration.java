package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A whole migration, the same for every kind of source. Kafka's clients check the result, beside
 * the mirror's own comparison.
 *
 * @param queues whether the source has share groups
 */
record Migration(Side source, Side target, Operator operator, boolean queues) {

    private static final List<String> ODD_NAMES =
            List.of("stock.replica", "__debezium-heartbeat.db", "device.heartbeats");
    private static final AclBinding APP = acl("app", AclOperation.ALL, AclPermissionType.ALLOW);
    private static final AclBinding GUEST = acl("guest", AclOperation.READ, AclPermissionType.DENY);
    private static final AclBinding LOCAL =
            acl("local", AclOperation.READ, AclPermissionType.ALLOW);

    /** A group without an ACL is a difference if the source hides its default access. */
    private static final AclBinding GROUPS =
            new AclBinding(
                    new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL), APP.entry());

    Migration {
        operator = operator.accepting("access:User:local");
    }

    private static AclBinding acl(
            String user, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, permission));
    }

    void fill() throws Exception {
        for (String topic :
                Stream.concat(ODD_NAMES.stream(), Stream.of("orders", "emptied", "payments"))
                        .toList()) {
            source.create(topic, Map.of());
        }
        source.write("orders", "a0", "b1", "c2", "d3");
        source.write("emptied", "a", "b");
        source.write("stock.replica", "x".repeat(1_500_000));
        source.admin()
                .deleteRecords(
                        Map.of(
                                Side.first("orders"),
                                RecordsToDelete.beforeOffset(1),
                                Side.first("emptied"),
                                RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        source.create(
                "prices",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0.01"));
        source.write("prices", "a", "b", "c");
        eventually(
                "the source has compacted",
                () -> {
                    source.write("prices", "b again");
                    return !source.values("prices").contains("b");
                });
        source.commit("connect-warehouse", "orders", 2);
        source.commit("restarted", "orders", 2);
        source.admin().createAcls(List.of(APP, GROUPS, GUEST)).all().get();
        target.admin().createAcls(List.of(LOCAL)).all().get();
        source.admin()
                .alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        new ClientQuotaEntity(Map.of("user", "app")),
                                        List.of(
                                                new ClientQuotaAlteration.Op(
                                                        "producer_byte_rate", 1e7)))))
                .all()
                .get();
        if (queues) {
            source.set(GROUP, "workers", "share.isolation.level", "read_committed");
            source.admin()
                    .alterShareGroupOffsets("workers", Map.of(Side.first("orders"), 3L))
                    .all()
                    .get();
        }
    }

    void copy(MirrorSelection selection) throws Exception {
        assertThatThrownBy(() -> operator.accepting().create(selection))
                .hasMessageContaining("User:local may READ");
        // Other tests may have left topics, which would keep the wildcards from being copied.
        List<String> accepted = new ArrayList<>(operator.accepted());
        target.admin().listTopics().names().get().forEach(name -> accepted.add("scope:" + name));
        assertThat(
                        operator.run(
                                        new MirrorCommand.Create(
                                                selection, false, false, true, accepted))
                                .differences())
                .isEmpty();
        assertThat(target.admin().listTopics().names().get()).doesNotContain("orders");
        try (KafkaProducer<String, String> producer = source.transactional("payer")) {
            producer.send(Side.record("payments", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            ProducerRecord<String, String> paid = Side.record("payments", "paid");
            paid.headers().add("trace", new byte[] {1});
            producer.send(paid).get();

            assertThat(
                            operator.run(
                                            new MirrorCommand.Create(
                                                    selection, false, false, false, accepted))
                                    .differences())
                    .isEmpty();
            operator.awaitEnd("payments", 3);
            operator.awaitEnd("orders", 4);
            assertThat(target.contents("payments")).isEqualTo(source.contents("payments"));
            assertThat(target.committed("connect-warehouse", "orders"))
                    .as("an offset, while the output of its work may be in an open transaction")
                    .isEqualTo(-1);
            MirrorTask undecided =
                    operator.run(new MirrorCommand.Verify(List.of(), operator.accepted()));
            assertThat(undecided.differences()).isEmpty();
            assertThat(undecided.unchecked()).anyMatch(line -> line.contains("open transaction"));
            producer.commitTransaction();
        }
        operator.awaitEnd("payments", 4);
        assertThat(operator.run(new MirrorCommand.Verify(List.of())).warnings())
                .anyMatch(line -> line.startsWith("Accepted: User:local may READ"));
        assertThat(operator.verify()).isEmpty();
        eventually(
                "the log start is followed",
                () -> target.offset("orders", OffsetSpec.earliest()) == 1);
        for (String topic : List.of("orders", "emptied", "payments", "stock.replica")) {
            assertThat(target.contents(topic)).as(topic).isEqualTo(source.contents(topic));
        }
        assertThat(target.values("prices")).startsWith("a", "c").endsWith("b again");
        assertThat(target.sizeBytes("stock.replica")).as("compressed").isBetween(1L, 100_000L);
        assertThat(target.end("emptied")).isEqualTo(2);
        assertThat(target.admin().listTopics().names().get()).containsAll(ODD_NAMES);
        assertThat(target.config(TOPIC, "orders", "retention.ms")).isEqualTo("2592000000");
        assertThat(acls(target)).containsExactlyInAnyOrder(APP, GROUPS, GUEST, LOCAL);
        assertThat(
                        target.admin()
                                .describeClientQuotas(ClientQuotaFilter.all())
                                .entities()
                                .get()
                                .values())
                .containsExactly(Map.of("producer_byte_rate", 1e7));
        assertThatThrownBy(() -> target.write("orders", "early")).hasMessageContaining("read-only");
    }

    private static Collection<AclBinding> acls(Side side) throws Exception {
        return side.admin().describeAcls(AclBindingFilter.ANY).values().get();
    }

    void follow() throws Exception {
        operator.run(new MirrorCommand.Pause());
        source.write("orders", "e4");
        source.set(TOPIC, "orders", "retention.ms", "-1");
        source.admin()
                .createPartitions(Map.of("payments", NewPartitions.increaseTo(2)))
                .all()
                .get();
        source.admin().deleteAcls(List.of(GUEST.toFilter())).all().get();
        source.commit("connect-warehouse", "orders", 3);
        source.create("later", Map.of());
        assertThat(String.join("\n", operator.verify()))
                .contains(
                        "orders-0: the offsets 4 to 4 are missing",
                        "Topic 'later'",
                        "retention.ms",
                        "Partition 1 of topic 'payments'",
                        "User:guest");

        operator.resume();
        eventually(
                "the offset is copied", () -> target.committed("connect-warehouse", "orders") == 3);
        assertThat(target.config(TOPIC, "orders", "retention.ms")).isEqualTo("-1");
        assertThat(acls(target)).containsExactlyInAnyOrder(APP, GROUPS, LOCAL);
        assertThat(operator.verify()).isEmpty();

        source.admin().deleteConsumerGroups(List.of("restarted")).all().get();
        assertThat(operator.run(new MirrorCommand.Verify(List.of())).warnings())
                .filteredOn(line -> line.contains("keeps an offset"))
                .singleElement()
                .asString()
                .contains("'restarted'");

        target.commit("connect-warehouse", "orders", 5);
        assertThatThrownBy(() -> operator.promote(true))
                .as("after a trial with a production group")
                .hasMessageContaining("is at offset 5");
        assertThat(acls(source)).containsExactlyInAnyOrder(APP, GROUPS);
        target.admin().deleteConsumerGroups(List.of("connect-warehouse")).all().get();
    }

    void promote() throws Exception {
        source.write("orders", "f5");
        source.commit("connect-warehouse", "orders", 4);
        MirrorTask result = operator.promote(true);
        assertThat(result.unchecked()).noneMatch(line -> line.contains("registry's topic"));
        assertThat(result.partitions())
                .anyMatch(one -> one.partition().topic().equals("orders") && one.endOffset() == 6);
        assertThat(acls(source)).anyMatch(acl -> acl.pattern().name().equals("orders"));
        assertThat(acls(target)).containsExactlyInAnyOrder(APP, GROUPS, LOCAL);

        target.write("orders", "g6");
        try (KafkaConsumer<String, String> sink =
                target.consumer(
                        Map.of("group.id", "connect-warehouse", "auto.offset.reset", "none"))) {
            assertThat(Side.drain(sink, "orders"))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("e4", "f5", "g6");
            sink.commitSync();
        }
        try (KafkaConsumer<String, String> checkpointed =
                target.consumer(Map.of("auto.offset.reset", "earliest"))) {
            checkpointed.assign(List.of(Side.first("orders")));
            checkpointed.seek(Side.first("orders"), new OffsetAndMetadata(5, Optional.of(0), ""));
            assertThat(Side.drain(checkpointed, "orders"))
                    .as("from an offset with the source's epoch")
                    .extracting(ConsumerRecord::value)
                    .containsExactly("f5", "g6");
        }
        if (queues) {
            assertThat(target.config(GROUP, "workers", "share.isolation.level"))
                    .isEqualTo("read_committed");
            assertThat(waitingJobs()).containsExactly("d3", "e4", "f5", "g6");
        }
        assertThat(operator.verify()).isEmpty();
        assertThat(target.committed("connect-warehouse", "orders")).isEqualTo(7);

        source.write("orders", "a super user's late write");
        operator.awaitFinding("mirror_late_writes");
        assertThat(operator.verify())
                .containsExactly("orders-0: the offsets 6 to 6 are missing here.");
        source.create("too-late", Map.of());
        assertThat(operator.verify()).anyMatch(line -> line.contains("too-late"));
        assertThatThrownBy(() -> operator.run(new MirrorCommand.Delete(false)))
                .hasMessageContaining("--topic orders --partition 0 --offset 6");
        operator.run(new MirrorCommand.Delete(false, true));
    }

    private List<String> waitingJobs() {
        List<String> jobs = new ArrayList<>();
        try (var worker =
                new KafkaShareConsumer<>(
                        target.with(Map.of("group.id", "workers")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            worker.subscribe(List.of("orders"));
            eventually(
                    "the last job arrives",
                    () -> {
                        worker.poll(Duration.ofMillis(50)).forEach(job -> jobs.add(job.value()));
                        return jobs.contains("g6");
                    });
        }
        return jobs;
    }
}
