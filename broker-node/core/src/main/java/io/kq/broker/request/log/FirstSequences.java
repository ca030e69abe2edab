package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the lowest sequence with which each recent producer has tried to open a transaction in
 * a partition. Thread-safe.
 *
 * <p>A log accepts any sequence from a producer that it has forgotten. Suppose that a producer's
 * first batch is rejected because the coordinator is unavailable. Without this record, its second
 * batch would be appended, and the retry of the first would be rejected permanently.
 */
final class FirstSequences {
    private static final int ENTRIES_MAX = 4096;

    /** The least recently used comes first. Guarded by this. */
    private final Map<Key, Integer> lowest = new LinkedHashMap<>(16, 0.75f, true);

    private record Key(
            TopicIdPartition partition, int leaderEpoch, long producerId, short producerEpoch) {}

    /** Records the batch's base sequence, and returns the producer's lowest one so far. */
    synchronized int offer(TopicIdPartition partition, int leaderEpoch, RecordBatchHeader header) {
        Key key = new Key(partition, leaderEpoch, header.producerId(), header.producerEpoch());
        int sequence = lowest.merge(key, header.baseSequence(), Math::min);
        if (lowest.size() > ENTRIES_MAX) {
            lowest.remove(lowest.keySet().iterator().next());
        }
        return sequence;
    }

    /**
     * Forgets the producer if the confirmed batch has its lowest sequence, because the log tracks
     * the producer from that batch on.
     */
    synchronized void confirm(
            TopicIdPartition partition, int leaderEpoch, RecordBatchHeader header) {
        Key key = new Key(partition, leaderEpoch, header.producerId(), header.producerEpoch());
        lowest.remove(key, header.baseSequence());
    }
}
