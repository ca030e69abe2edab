package io.kq.broker.history;

import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * How fast topics grow and how large they are, by the ends of their logs: those stay what they are
 * when another node leads. One thread; time is passed in.
 */
final class TopicRates {

    private static final double NANOS_PER_SECOND = 1e9;

    private Map<UUID, Sum> last = Map.of();
    private long lastNanos;

    /**
     * One topic now.
     *
     * @param recordsPerSecond NaN: not known
     */
    record Now(float recordsPerSecond, long sizeBytes) {}

    /** All partitions of a topic that have a leader who may tell. */
    private record Sum(int partitions, long ends, long sizeBytes) {
        Sum plus(Extent extent) {
            return new Sum(partitions + 1, ends + extent.end(), sizeBytes + extent.sizeBytes());
        }
    }

    /** By topic id. */
    Map<UUID, Now> next(long nowNanos, Map<TopicIdPartition, Extent> partitions) {
        Map<UUID, Sum> sums = new HashMap<>();
        partitions.forEach((partition, extent) ->
                sums.merge(
                        partition.topicId(),
                        new Sum(0, 0, 0).plus(extent),
                        (sum, one) -> sum.plus(extent)));
        Map<UUID, Now> rates = new HashMap<>();
        sums.forEach((id, sum) -> rates.put(id, new Now(rate(nowNanos, id, sum), sum.sizeBytes())));
        last = sums;
        lastNanos = nowNanos;
        return rates;
    }

    /** Sums of other partitions than before tell nothing of what was written. */
    private float rate(long nowNanos, UUID id, Sum now) {
        Sum before = last.get(id);
        if (before == null || before.partitions() != now.partitions() || nowNanos <= lastNanos) {
            return Float.NaN;
        }
        double written = Math.max(0, now.ends() - before.ends());
        return (float) (written * NANOS_PER_SECOND / (nowNanos - lastNanos));
    }
}
