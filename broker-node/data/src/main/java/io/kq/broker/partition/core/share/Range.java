package io.kq.broker.partition.core.share;

import java.util.List;

/**
 * Unfinished records {@code [start, end)} that are in the same state.
 *
 * @param firstFetchCount the size of the fetch that first delivered them, which is divided to size
 *     the smaller fetches that redeliver them after failures; 0 in a snapshot
 * @param holder the member that has acquired them; else empty
 * @param deadlineMillis the end of the lock or the backoff; else 0
 */
public record Range(
        long start,
        long end,
        State state,
        int deliveryCount,
        int firstFetchCount,
        String holder,
        long deadlineMillis,
        Losses losses) {

    public Range(
            long start,
            long end,
            State state,
            int deliveryCount,
            int firstFetchCount,
            String holder,
            long deadlineMillis) {
        this(
                start,
                end,
                state,
                deliveryCount,
                firstFetchCount,
                holder,
                deadlineMillis,
                Losses.NONE);
    }

    /** The states of an unfinished record. */
    public enum State {
        AVAILABLE,
        ACQUIRED,
        /**
         * Waits for the end of its backoff or, before its first delivery, for its delivery time.
         */
        WAITING,
        /**
         * A member has rejected it. In this and all following states, it waits for its dead letter
         * to be written.
         */
        REJECTED,
        /** It has reached the delivery limit. */
        EXHAUSTED,
        /** Its delivery time header is malformed, so it is never delivered. */
        MALFORMED_TIME,
        /** Retention would delete it before it is finished. */
        BEYOND_RETENTION,
        /** Its key and delivery time cannot be decoded, so it is never delivered. */
        UNDECODABLE;

        /** Whether a record can reach this state only after a delivery. */
        public boolean followsDelivery() {
            return this == ACQUIRED || this == REJECTED || this == EXHAUSTED;
        }

        public boolean isArchiving() {
            return this != AVAILABLE && !hasDeadline();
        }

        boolean hasDeadline() {
            return this == ACQUIRED || this == WAITING;
        }
    }

    public long count() {
        return end - start;
    }

    /** The same state for other offsets. */
    public Range over(long from, long to) {
        return new Range(
                from, to, state, deliveryCount, firstFetchCount, holder, deadlineMillis, losses);
    }

    /** Adds its records in {@code [from, to)}, if it has any. */
    void addPartTo(List<Range> target, long from, long to) {
        if (Math.max(from, start) < Math.min(to, end)) {
            target.add(over(Math.max(from, start), Math.min(to, end)));
        }
    }

    boolean isScheduled() {
        return state == State.WAITING && deliveryCount == 0;
    }

    /**
     * Whether the records have been available, and never delivered, since the {@link LookAhead}
     * decoded them and added them to the queue.
     */
    boolean isFresh() {
        return state == State.AVAILABLE && deliveryCount == 0 && firstFetchCount == 0;
    }

    boolean isHeldBy(String memberId) {
        return state == State.ACQUIRED && holder.equals(memberId);
    }

    /** The same records in another state, without a holder. */
    Range in(State next, long deadline) {
        return new Range(start, end, next, deliveryCount, firstFetchCount, "", deadline, losses);
    }

    Range lockedUntil(long deadline) {
        return new Range(
                start, end, state, deliveryCount, firstFetchCount, holder, deadline, losses);
    }

    Range acquiredBy(String memberId, long deadline) {
        return new Range(
                start,
                end,
                State.ACQUIRED,
                deliveryCount + 1,
                firstFetchCount,
                memberId,
                deadline,
                losses);
    }

    /**
     * The same records with their acquisition undone: available, and with the previous delivery
     * count.
     */
    Range unacquired() {
        return new Range(
                start, end, State.AVAILABLE, deliveryCount - 1, firstFetchCount, "", 0, losses);
    }

    Range withFirstFetchCount(int count) {
        return new Range(start, end, state, deliveryCount, count, holder, deadlineMillis, losses);
    }

    public Range with(Losses changed) {
        return new Range(
                start, end, state, deliveryCount, firstFetchCount, holder, deadlineMillis, changed);
    }

    /**
     * The delivery count without the deliveries that {@link Losses} counts, which ended without an
     * acknowledgement.
     */
    int attempts() {
        return deliveryCount - losses.count();
    }

    boolean isContinuedBy(Range next) {
        return end == next.start
                && state == next.state
                && deliveryCount == next.deliveryCount
                && firstFetchCount == next.firstFetchCount
                && deadlineMillis == next.deadlineMillis
                && losses.equals(next.losses)
                && holder.equals(next.holder);
    }
}
