package io.kq.broker.partition.ack;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.Queue;

/**
 * The appends of one leader epoch that wait for their acknowledgement, like Kafka's produce
 * purgatory. There is one queue for acks=1 and one for acks=all, each in log order. A retry of an
 * older batch still joins at the tail, so that responses keep the order of the requests. Guarded by
 * the partition lock.
 */
public final class AckQueue {

    private final ArrayDeque<WaitingAck> leaderAcks = new ArrayDeque<>();
    private final ArrayDeque<WaitingAck> allAcks = new ArrayDeque<>();

    public void add(Acks acks, WaitingAck waiting) {
        (acks == Acks.LEADER ? leaderAcks : allAcks).add(waiting);
    }

    public boolean isEmpty() {
        return leaderAcks.isEmpty() && allAcks.isEmpty();
    }

    /** Dequeues the acks=1 appends that end at or below {@code endOffset}. */
    public void releaseLeaderAcks(long endOffset, Collection<WaitingAck> into) {
        release(leaderAcks, endOffset, into);
    }

    /** Dequeues the acks=all appends that end at or below the high watermark. */
    public void releaseCommitted(long highWatermark, Collection<WaitingAck> into) {
        release(allAcks, highWatermark, into);
    }

    private static void release(
            Queue<WaitingAck> queue, long endOffset, Collection<WaitingAck> into) {
        for (WaitingAck first = queue.peek();
                first != null && first.endOffset() <= endOffset;
                first = queue.peek()) {
            into.add(queue.remove());
        }
    }

    /** Dequeues the appends that have timed out. */
    public void releaseExpired(long nowNanos, Collection<WaitingAck> into) {
        releaseExpired(leaderAcks, nowNanos, into);
        releaseExpired(allAcks, nowNanos, into);
    }

    private static void releaseExpired(
            Queue<WaitingAck> queue, long nowNanos, Collection<WaitingAck> into) {
        for (Iterator<WaitingAck> i = queue.iterator(); i.hasNext(); ) {
            WaitingAck waiting = i.next();
            if (waiting.deadlineNanos() - nowNanos <= 0) {
                into.add(waiting);
                i.remove();
            }
        }
    }

    public void releaseAll(Collection<WaitingAck> into) {
        into.addAll(leaderAcks);
        into.addAll(allAcks);
        leaderAcks.clear();
        allAcks.clear();
    }

    /** The nearest deadline; meaningless when empty. */
    public long nearestDeadlineNanos() {
        long nearest = Long.MAX_VALUE;
        boolean any = false;
        for (WaitingAck waiting : leaderAcks) {
            nearest = any ? earlier(nearest, waiting.deadlineNanos()) : waiting.deadlineNanos();
            any = true;
        }
        for (WaitingAck waiting : allAcks) {
            nearest = any ? earlier(nearest, waiting.deadlineNanos()) : waiting.deadlineNanos();
            any = true;
        }
        return nearest;
    }

    private static long earlier(long a, long b) {
        return a - b < 0 ? a : b;
    }
}
