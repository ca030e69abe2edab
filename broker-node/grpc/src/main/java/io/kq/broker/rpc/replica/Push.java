package io.kq.broker.rpc.replica;

import io.kq.internal.v1.ReplicaData;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.rpc.IncomingFrame.Part;
import java.util.ArrayList;
import java.util.List;

/**
 * What a leader's message says to one subscription. Pieces of a log that stand next to each other
 * in it are taken as one, so that they reach the file by one write (ADR 37). Valid as long as the
 * message is.
 */
record Push(List<Part<ReplicaData>> parts) {

    /** Of one message, in its order. */
    static List<Push> allOf(List<Part<ReplicaData>> parts) {
        List<Push> pushes = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= parts.size(); next++) {
            if (next == parts.size() || !goesOn(parts.get(first).head(), parts.get(next).head())) {
                pushes.add(new Push(parts.subList(first, next)));
                first = next;
            }
        }
        return pushes;
    }

    private static boolean goesOn(ReplicaData first, ReplicaData next) {
        return first.getSubscriptionId() == next.getSubscriptionId()
                && first.getLeaderEpoch() == next.getLeaderEpoch()
                && first.getPartition() == next.getPartition()
                && first.getTopicId().equals(next.getTopicId())
                && first.getLogStartOffset() == next.getLogStartOffset()
                && !ends(first)
                && !ends(next);
    }

    private static boolean ends(ReplicaData head) {
        return head.hasError() || head.hasDivergence();
    }

    /** The last one, which has the newest high watermark. */
    ReplicaData head() {
        return parts.get(parts.size() - 1).head();
    }

    /** What it has used of the stream's credit. */
    long packedBytes() {
        long bytes = 0;
        for (Part<ReplicaData> part : parts) {
            bytes += part.packedBytes();
        }
        return bytes;
    }

    /**
     * All of them, in order.
     *
     * @throws IllegalArgumentException if a piece is what no leader can mean
     */
    List<BatchBytes> batches() {
        List<BatchBytes> batches = new ArrayList<>();
        for (Part<ReplicaData> part : parts) {
            requirePossible(part.head());
            batches.addAll(BatchBytes.split(part.packedParts()));
        }
        return batches;
    }

    /** A follower gives up what its leader says is gone: only what was committed can be. */
    private static void requirePossible(ReplicaData head) {
        long start = head.getLogStartOffset();
        if (start < 0 || start > head.getHighWatermark()) {
            throw new IllegalArgumentException(
                    "invalid log start offset "
                            + start
                            + " or high watermark "
                            + head.getHighWatermark());
        }
    }
}
