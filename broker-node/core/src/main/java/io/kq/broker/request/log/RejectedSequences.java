package io.kq.broker.request.log;

import io.kq.protocol.record.RecordBatchHeader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the sequence of the last rejected batch of each recent Kafka producer and partition.
 * Thread-safe.
 *
 * <p>Kafka accepts any first sequence from a producer, and clients rely on that when a topic is
 * recreated. But if an earlier batch still awaits its retry, accepting a later one reorders
 * records, and the earlier one is then rejected permanently (KAFKA-14359). Clients retry only when
 * all their earlier batches have an outcome, and start with the oldest. A batch whose sequence is
 * at most the last rejected one is therefore the producer's oldest, and is safe to accept.
 */
final class RejectedSequences {
    private static final int ENTRIES_MAX = 8192;

    /** The least recently used comes first. Guarded by this. */
    private final Map<Key, Integer> last = new LinkedHashMap<>(16, 0.75f, true);

    /** Holds only a hash of the topic, because it may not exist yet and its name may be long. */
    private record Key(int topicHash, int partition, long producerId, short producerEpoch) {
        static Key of(PartitionRef partition, RecordBatchHeader header) {
            return new Key(
                    partition.hashCode(),
                    partition.partition(),
                    header.producerId(),
                    header.producerEpoch());
        }
    }

    /** Records that an idempotent batch was rejected, so its client may send it again. */
    synchronized void onRejected(PartitionRef partition, RecordBatchHeader header) {
        last.put(Key.of(partition, header), header.baseSequence());
        if (last.size() > ENTRIES_MAX) {
            last.remove(last.keySet().iterator().next());
        }
    }

    /**
     * Whether this batch may be ahead of one that the producer still has to retry, after a
     * rejection by this node or by a previous leader. Removes the producer's entry.
     */
    synchronized boolean mayOvertake(
            PartitionRef partition, RecordBatchHeader header, int leaderEpoch) {
        Integer rejected = last.remove(Key.of(partition, header));
        return rejected == null ? leaderEpoch > 0 : header.baseSequence() > rejected;
    }
}
