package io.kq.cli.doctor.facts;

import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The transactions that block {@code read_committed} consumers.
 *
 * @param slow the oldest of those that have been open for {@link #SLOW}
 * @param hanging producers with an open transaction that no coordinator knows
 * @param blocked the partitions whose last stable offset is below their high watermark
 */
public record TransactionFacts(
        List<TransactionDescription> slow,
        List<ProducerDescription> hanging,
        Map<TopicPartition, Blocked> blocked) {

    public static final TransactionFacts NONE =
            new TransactionFacts(List.of(), List.of(), Map.of());

    /** Most transactions take less than a second. */
    public static final Duration SLOW = Duration.ofSeconds(10);

    public TransactionFacts {
        slow = List.copyOf(slow);
        hanging = List.copyOf(hanging);
        blocked = Map.copyOf(blocked);
    }

    /** The offsets that {@code read_committed} consumers cannot read yet. */
    public record Blocked(long stableOffset, long highWatermark) {}

    /**
     * Whether a consumer at this offset has read all that a slow or hanging transaction lets it.
     */
    public boolean blocks(TopicPartition partition, long offset) {
        Blocked range = blocked.get(partition);
        return range != null
                && offset >= range.stableOffset()
                && offset < range.highWatermark()
                && (slow.stream().anyMatch(one -> one.partitions().contains(partition))
                        || hanging.stream().anyMatch(one -> one.partition().equals(partition)));
    }
}
