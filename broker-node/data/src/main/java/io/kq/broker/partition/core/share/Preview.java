package io.kq.broker.partition.core.share;

import io.kq.protocol.DeliveryTime;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys, timestamps and delivery times of the records in {@code [start, end)}, decoded ahead of
 * their delivery for delays and key order.
 *
 * @param entries ascending; an offset without one has no record to deliver
 */
public record Preview(long start, long end, List<Entry> entries) {

    /**
     * One record.
     *
     * @param deliverAtMillis from its header, 0 without one, {@link DeliveryTime#MALFORMED} or
     *     {@link #UNDECODABLE}
     * @param deadLetter whether its delivery time is only a copy from the job that failed
     */
    public record Entry(
            long offset,
            long timestampMillis,
            long deliverAtMillis,
            @Nullable RecordKey key,
            boolean deadLetter) {

        /** The delivery time of a record whose batch cannot be decoded. */
        public static final long UNDECODABLE = -2;

        public Entry(
                long offset, long timestampMillis, long deliverAtMillis, @Nullable RecordKey key) {
            this(offset, timestampMillis, deliverAtMillis, key, false);
        }

        /**
         * Whether the record has a delivery time of its own. A malformed one counts, because a
         * group must still process that record to turn it into a dead letter.
         */
        public boolean isScheduled() {
            return !deadLetter
                    && (deliverAtMillis > 0 || deliverAtMillis == DeliveryTime.MALFORMED);
        }
    }

    Preview only(Predicate<Entry> visible) {
        return new Preview(start, end, entries.stream().filter(visible).toList());
    }

    /** The preview that a queue needs next. */
    public record Request(long offset, int entriesMax) {}
}
