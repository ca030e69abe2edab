package io.kq.metadata.balance;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The reports of one survey.
 *
 * @param brokers by id, without those that did not respond
 * @param hasSizes whether the reports include the sizes of partitions
 */
public record ClusterUsage(Map<Integer, BrokerUsage> brokers, boolean hasSizes) {

    private static final long DRIFT_BYTES_MIN = 64L << 20;

    public ClusterUsage {
        brokers = Map.copyOf(brokers);
    }

    /** Whether no broker has changed by enough to be worth a new plan: 1% of its logs. */
    public boolean resembles(ClusterUsage earlier) {
        return brokers.keySet().equals(earlier.brokers.keySet())
                && brokers.entrySet().stream()
                        .allMatch(now ->
                                isClose(
                                        now.getValue(),
                                        Objects.requireNonNull(earlier.brokers.get(now.getKey()))));
    }

    private static boolean isClose(BrokerUsage now, BrokerUsage earlier) {
        long drift = Math.max(DRIFT_BYTES_MIN, earlier.logBytes() / 100);
        return Math.abs(now.logBytes() - earlier.logBytes()) < drift
                && Math.abs(now.roomBytes(100) - earlier.roomBytes(100)) < drift;
    }

    /** The bytes that a move has yet to copy; empty unless its leader has reported. */
    public OptionalLong copyLag(TopicIdPartition partition) {
        return brokers.values().stream()
                .flatMap(broker -> Stream.ofNullable(broker.copyLags().get(partition)))
                .mapToLong(Long::longValue)
                .max();
    }

    /** By topic id and partition; -1 where no leader has reported. */
    Map<UUID, long[]> partitionBytes(MetadataImage image) {
        Map<UUID, long[]> sizes = new HashMap<>();
        for (BrokerUsage broker : brokers.values()) {
            for (BrokerUsage.TopicSizes reported : broker.topics()) {
                int count =
                        image.topic(reported.topicId())
                                .map(topic -> topic.partitions().size())
                                .orElse(0);
                long[] bytes = sizes.computeIfAbsent(reported.topicId(), id -> unknown(count));
                for (int i = 0; i < reported.partitions().length; i++) {
                    int partition = reported.partitions()[i];
                    if (partition >= 0 && partition < count) {
                        // Two brokers report a partition whose leader changes during the survey.
                        bytes[partition] = Math.max(bytes[partition], reported.bytes()[i]);
                    }
                }
            }
        }
        return sizes;
    }

    private static long[] unknown(int count) {
        long[] bytes = new long[count];
        Arrays.fill(bytes, -1);
        return bytes;
    }
}
