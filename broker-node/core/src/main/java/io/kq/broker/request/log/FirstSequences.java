package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The lowest sequence with which recent producers have tried to open a transaction in a partition.
 * A log accepts any sequence from a producer that it has forgotten. If the coordinator is
 * unavailable for a first batch, the second would otherwise be appended, and the retry of the first
 * rejected for good. Any thread.
 */
final class FirstSequences {
    private static final int ENTRIES_MAX = 4096;

    /** The least recently used comes first. Guarded by this. */
    private final Map<Key, Integer> lowest = new LinkedHashMap<>(16, 0.75f, true);

    private record Key(
            TopicIdPartition partition, int leaderEpoch, long producerId, short producerEpoch) {}

    /** Takes note of a batch, and returns the lowest sequence so far. */
    synchronized int offer(TopicIdPartition partition, int leaderEpoch, RecordBatchHeader header) {
        Key key = new Key(partition, leaderEpoch, header.producerId(), header.producerEpoch());
        int sequence = lowest.merge(key, header.baseSequence(), Math::min);
        if (lowest.size() > ENTRIES_MAX) {
            lowest.remove(lowest.keySet().iterator().next());
        }
        return sequence;
    }

    /** Forgets the producer if this confirmed batch is its first: the log will know it. */
    synchronized void confirm(
            TopicIdPartition partition, int leaderEpoch, RecordBatchHeader header) {
        Key key = new Key(partition, leaderEpoch, header.producerId(), header.producerEpoch());
        lowest.remove(key, header.baseSequence());
    }
}
