package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;
import static io.kq.system.harness.ClusterUnderLoad.POLL_INTERVAL;

import io.kq.client.KqAdmin;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Moves replicas and leaders. */
public record Replicas(KqAdmin admin) {

    /** Returns when each partition has exactly these replicas in sync, and the first one leads. */
    public void assign(
            List<TopicPartition> partitions, Function<TopicPartition, List<Integer>> replicas) {
        eventually(
                "the partitions have their replicas and preferred leaders",
                TIMEOUT,
                () -> {
                    Map<String, TopicDescription> topics = describe(partitions);
                    Map<TopicPartition, Optional<List<Integer>>> moves = new HashMap<>();
                    List<TopicPartition> unsettled = new ArrayList<>();
                    for (TopicPartition partition : partitions) {
                        List<Integer> wanted = replicas.apply(partition);
                        PartitionDescription now = stateOf(partition, topics);
                        boolean moving = !now.adding().isEmpty() || !now.removing().isEmpty();
                        if (!moving && !now.replicas().equals(wanted)) {
                            moves.put(partition, Optional.of(wanted));
                        }
                        if (!isSettled(now, wanted)) {
                            unsettled.add(partition);
                        }
                    }
                    if (!moves.isEmpty()) {
                        admin.alterReplicas(moves, false).join();
                    } else if (!unsettled.isEmpty()) {
                        if (admin.electLeaders(false, unsettled).join().isEmpty()) {
                            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                        }
                    }
                    return unsettled.isEmpty();
                });
    }

    private Map<String, TopicDescription> describe(List<TopicPartition> partitions) {
        return admin.describeTopics(
                        partitions.stream().map(TopicPartition::topic).distinct().toList())
                .join();
    }

    private static PartitionDescription stateOf(
            TopicPartition partition, Map<String, TopicDescription> topics) {
        return Optional.ofNullable(topics.get(partition.topic()))
                .orElseThrow()
                .partitions()
                .get(partition.partition());
    }

    private static boolean isSettled(PartitionDescription partition, List<Integer> wanted) {
        return partition.replicas().equals(wanted)
                && partition.isr().size() == wanted.size()
                && partition.leader() == wanted.get(0);
    }
}
