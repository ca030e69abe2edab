package io.kq.broker.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's consumers while the node that coordinates their groups stops. */
@Tag("slow")
class KafkaGroupFailoverIT {

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final List<String> GROUPS = List.of("classic", "consumer", "offsets");

    @Test
    void membersKeepTheirPartitionsAndNoCommitIsLost(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.start(directory, 3, "group.initial.rebalance.delay.ms=0");
                Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 3))).all().get();
            try (PollingConsumer classic = PollingConsumer.start(cluster, "classic", TOPIC);
                    PollingConsumer consumer =
                            PollingConsumer.start(
                                    cluster, "consumer", TOPIC, "group.protocol=consumer")) {
                classic.awaitPartitions(2);
                consumer.awaitPartitions(2);
                int coordinator = coordinator(admin);

                long acknowledged = commitWhile(cluster, () -> cluster.stopNode(coordinator));

                assertThat(coordinator(admin)).isNotEqualTo(coordinator);
                assertThat(
                                admin.listConsumerGroupOffsets("offsets")
                                        .partitionsToOffsetAndMetadata()
                                        .get())
                        .containsEntry(PARTITION, new OffsetAndMetadata(acknowledged));
                assertThat(admin.listGroups().all().get())
                        .extracting(listed -> listed.groupId())
                        .containsExactlyInAnyOrderElementsOf(GROUPS);
                assertThat(classic.givenUp()).isEmpty();
                assertRebalances(cluster, classic, "classic");
                assertRebalances(cluster, consumer, "consumer");
                assertThat(consumer.givenUp()).hasSize(1);
            }
        }
    }

    private static int coordinator(Admin admin) throws Exception {
        var described = admin.describeConsumerGroups(List.of("classic")).all().get();
        return described.values().iterator().next().coordinator().id();
    }

    /**
     * Commits rising offsets before, during and after the fault, and reads each one back.
     *
     * @return the last offset
     */
    private static long commitWhile(KafkaCluster cluster, Runnable fault) {
        try (KafkaConsumer<byte[], byte[]> committer =
                cluster.consumer(Map.of("group.id", "offsets", "enable.auto.commit", "false"))) {
            long offset = commitNext(committer, 0);
            CompletableFuture<Void> faulted =
                    CompletableFuture.runAsync(
                            fault, task -> Threads.named("test-fault").newThread(task).start());
            while (!faulted.isDone()) {
                offset = commitNext(committer, offset);
            }
            faulted.join();
            assertThat(committer.committed(Set.of(PARTITION)))
                    .containsEntry(PARTITION, new OffsetAndMetadata(offset));
            return commitNext(committer, offset);
        }
    }

    private static long commitNext(KafkaConsumer<byte[], byte[]> committer, long last) {
        OffsetAndMetadata next = new OffsetAndMetadata(last + 1);
        committer.commitSync(Map.of(PARTITION, next));
        assertThat(committer.committed(Set.of(PARTITION))).containsEntry(PARTITION, next);
        return next.offset();
    }

    /** The group works under its new coordinator, with the member from before. */
    private static void assertRebalances(
            KafkaCluster cluster, PollingConsumer old, String protocol) {
        try (PollingConsumer added =
                PollingConsumer.start(cluster, protocol, TOPIC, "group.protocol=" + protocol)) {
            added.awaitPartitions(1);
            old.awaitPartitions(1);
        }
    }
}
