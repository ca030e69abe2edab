package io.kq.broker.request.log;

import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerState;
import java.util.List;
import java.util.Map;

/**
 * The state of an idempotent or transactional producer in a partition, as DescribeProducers reports
 * it. Every in-sync replica reports the same values.
 *
 * @param lastSequence -1 if it has no record in this epoch
 * @param lastTimestampMillis the largest timestamp in its last batch or marker; -1 if that is
 *     deleted
 * @param coordinatorEpoch of its last marker; -1 if it has none
 * @param transactionStartOffset the first offset of its open transaction; -1 if it has none
 */
public record ActiveProducer(
        long id,
        short epoch,
        int lastSequence,
        long lastTimestampMillis,
        int coordinatorEpoch,
        long transactionStartOffset) {

    /** Lists the producers of a log, sorted by id. Blocks. */
    static List<ActiveProducer> of(PartitionLog log) {
        // Read the producer states before the open transactions. If a transaction ends between the
        // two reads, the reported epochs are then too old for an abort to hit the producer's next
        // transaction.
        Map<Long, ProducerState> states = log.producers();
        Map<Long, Long> open = log.transactions().openTransactions();
        return states.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(producer -> of(log, producer.getKey(), producer.getValue(), open))
                .toList();
    }

    private static ActiveProducer of(
            PartitionLog log, long id, ProducerState state, Map<Long, Long> open) {
        return new ActiveProducer(
                id,
                state.epoch(),
                state.lastSequence(),
                log.batchTimestampAt(state.lastOffset()),
                state.coordinatorEpoch(),
                open.getOrDefault(id, -1L));
    }
}
