package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.DeliveryTime;

/**
 * The settings that can postpone a record's first delivery: a delay, and key order.
 *
 * @param delayMillis the delay after a record's timestamp. With {@link #NO_DELAYS}, the record's
 *     own delivery time is ignored too.
 * @param retentionMillis how long after its timestamp a record is kept; negative: unlimited
 * @param byKey whether it waits for the earlier records with its key
 */
public record Deferral(long delayMillis, long retentionMillis, boolean byKey) {

    public static final long NO_DELAYS = -1;
    public static final Deferral NONE = new Deferral(NO_DELAYS, -1, false);

    /**
     * Due times are rounded up to a multiple of this, so that adjacent records share a due time and
     * form one range.
     */
    private static final long STEP_MILLIS = 500;

    /** Whether records must be decoded before they are delivered. */
    public boolean looksAhead() {
        return delays() || byKey;
    }

    public boolean delays() {
        return delayMillis != NO_DELAYS;
    }

    /**
     * When the record may first be delivered. A timestamp that is missing or in the future counts
     * as now.
     */
    public long dueMillis(Preview.Entry record, long nowMillis) {
        long sentMillis = sentMillis(record, nowMillis);
        return delays() ? Math.max(sentMillis + delayMillis, record.deliverAtMillis()) : sentMillis;
    }

    private static long sentMillis(Preview.Entry record, long nowMillis) {
        long timestamp = record.timestampMillis();
        return timestamp < 0 ? nowMillis : Math.min(timestamp, nowMillis);
    }

    /**
     * Whether the delay exceeds the retention, so that every record would be deleted before it is
     * due. No record is scheduled until one of the configs is corrected.
     */
    public boolean outlastsRetention() {
        return retentionMillis >= 0 && delayMillis > retentionMillis;
    }

    /**
     * The range with which the record enters the queue: available, waiting for its delivery time,
     * or to be archived because it cannot be delivered.
     */
    Range admitted(Preview.Entry record, boolean deadLetters, long nowMillis) {
        State state = firstState(record, deadLetters, nowMillis);
        long deadline =
                state == State.WAITING
                        ? (dueMillis(record, nowMillis) + STEP_MILLIS - 1)
                                / STEP_MILLIS
                                * STEP_MILLIS
                        : 0;
        return new Range(record.offset(), record.offset() + 1, state, 0, 0, "", deadline);
    }

    private State firstState(Preview.Entry record, boolean deadLetters, long nowMillis) {
        if (record.deliverAtMillis() == Preview.Entry.UNDECODABLE) {
            return State.UNDECODABLE;
        }
        if (delays() && record.deliverAtMillis() == DeliveryTime.MALFORMED) {
            return State.MALFORMED_TIME;
        }
        long dueMillis = dueMillis(record, nowMillis);
        if (dueMillis <= nowMillis) {
            return State.AVAILABLE;
        }
        // A record that is due after its retention ends becomes a dead letter. Without a
        // dead-letter topic it waits instead, because archiving would lose a record that a longer
        // retention could still save.
        return deadLetters
                        && retentionMillis >= 0
                        && record.deliverAtMillis() - sentMillis(record, nowMillis)
                                > retentionMillis
                ? State.BEYOND_RETENTION
                : State.WAITING;
    }
}
