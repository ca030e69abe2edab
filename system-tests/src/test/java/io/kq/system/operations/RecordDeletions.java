package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ConsumerConfig;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * DeleteRecords followed by the leader's death. Each deletion has a topic of its own: in the
 * workload's topic it would hide lost records from the history check.
 */
final class RecordDeletions {

    private static final int RECORDS = 100;
    private static final int DELETED = 60;

    private final ClusterUnderLoad load;

    /** Whether each partition's deletion was acknowledged. */
    private final Map<TopicPartition, Boolean> acknowledged = new LinkedHashMap<>();

    RecordDeletions(ClusterUnderLoad load) {
        this.load = load;
    }

    void deleteAndKillLeader(Roles roles) {
        TopicPartition partition = filledPartition(roles);
        load.begin("delete records, kill -9", roles.victim());
        assertThat(delete(partition)).as("the refusal of the deletion").isEmpty();
        roles.victim().kill();
        awaitLeader(partition, roles.second());
        load.tookEffect("acknowledged; node " + roles.second().id() + " leads");
        roles.victim().start();
    }

    /** The leader may refuse the deletion, but must not acknowledge one that it cannot keep. */
    void deleteWithoutFollower(Roles roles) {
        TopicPartition partition = filledPartition(roles);
        load.begin("delete records without the follower, kill -9", roles.victim());
        roles.second().stop();
        Optional<RejectedException> refusal = delete(partition);
        roles.victim().kill();
        roles.second().start();
        awaitLeader(partition, roles.second());
        load.tookEffect(
                refusal.map(why -> "refused with " + why.code()).orElse("acknowledged")
                        + "; the follower that was down leads");
        roles.victim().start();
    }

    /** Led by the victim, followed by the second node; each record's value is its offset. */
    private TopicPartition filledPartition(Roles roles) {
        String topic = "deletion-" + acknowledged.size();
        List<List<Integer>> replicas = List.of(List.of(roles.victim().id(), roles.second().id()));
        Map<String, String> configs = Map.of("min.insync.replicas", "2");
        load.admin().createTopic(new NewTopic(topic, 0, 0, replicas, configs, false, false)).join();
        try (KqProducer producer = KqProducer.open(load.client(), ProducerConfig.defaults())) {
            values(0).stream()
                    .map(value -> producer.send(ProducerRecord.of(topic, value.getBytes(UTF_8))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        TopicPartition partition = new TopicPartition(topic, 0);
        awaitLeader(partition, roles.victim());
        return partition;
    }

    private Optional<RejectedException> delete(TopicPartition partition) {
        Optional<RejectedException> refusal =
                load.admin()
                        .deleteRecords(Map.of(partition, (long) DELETED))
                        .join()
                        .values()
                        .iterator()
                        .next()
                        .refusal();
        acknowledged.put(partition, refusal.isEmpty());
        return refusal;
    }

    private void awaitLeader(TopicPartition partition, NodeProcess node) {
        eventually(
                "node " + node.id() + " leads " + partition,
                TIMEOUT,
                () ->
                        load.admin()
                                        .describeTopic(partition.topic())
                                        .join()
                                        .partitions()
                                        .get(0)
                                        .leader()
                                == node.id());
    }

    /** Every acknowledged deletion so far holds, and no deletion took more than it was asked to. */
    void check() {
        acknowledged.forEach((partition, done) -> {
            List<String> left = readAll(partition);
            assertThat(left)
                    .as("%s, whose deletion was %s", partition, done ? "acknowledged" : "refused")
                    .isIn(done ? List.of(values(DELETED)) : List.of(values(DELETED), values(0)));
        });
    }

    private List<String> readAll(TopicPartition partition) {
        List<String> read = new ArrayList<>();
        try (KqConsumer consumer = KqConsumer.open(load.client(), ConsumerConfig.defaults())) {
            consumer.assign(Map.of(partition, Position.EARLIEST));
            eventually(
                    "the last record of " + partition,
                    TIMEOUT,
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> read.add(new String(record.value(), UTF_8)));
                        return consumer.position(partition) >= RECORDS;
                    });
        }
        return read;
    }

    private static List<String> values(int from) {
        return IntStream.range(from, RECORDS).mapToObj(Integer::toString).toList();
    }
}
