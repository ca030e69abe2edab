package io.kq.broker.request.log;

import io.kq.protocol.record.RecordBatchHeader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The last sequence that recent Kafka producers were told to retry, in each partition. Any thread.
 *
 * <p>Why remember it? Kafka accepts any first sequence from a producer, and clients rely on that
 * when a topic is recreated. But if an earlier batch is still to be retried, accepting a later one
 * reorders records, and the earlier one is then rejected for good (KAFKA-14359). Clients retry only
 * when all their earlier batches have an outcome, and start with the oldest. So a sequence that is
 * not above the last rejected one has no batch before it.
 */
final class RejectedSequences {
    private static final int ENTRIES_MAX = 8192;

    /** The least recently used comes first. Guarded by this. */
    private final Map<Key, Integer> last = new LinkedHashMap<>(16, 0.75f, true);

    /** Has a hash of the topic, which may not exist yet, and whose name may have any length. */
    private record Key(int topicHash, int partition, long producerId, short producerEpoch) {
        static Key of(PartitionRef partition, RecordBatchHeader header) {
            return new Key(
                    partition.hashCode(),
                    partition.partition(),
                    header.producerId(),
                    header.producerEpoch());
        }
    }

    /** An idempotent batch got an error, after which its client may send it again. */
    synchronized void onRejected(PartitionRef partition, RecordBatchHeader header) {
        last.put(Key.of(partition, header), header.baseSequence());
        if (last.size() > ENTRIES_MAX) {
            last.remove(last.keySet().iterator().next());
        }
    }

    /** Whether the producer may still have to retry an earlier batch, here or at an old leader. */
    synchronized boolean mayOvertake(
            PartitionRef partition, RecordBatchHeader header, int leaderEpoch) {
        Integer rejected = last.remove(Key.of(partition, header));
        return rejected == null ? leaderEpoch > 0 : header.baseSequence() > rejected;
    }
}
