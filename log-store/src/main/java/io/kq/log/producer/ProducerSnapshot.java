package io.kq.log.producer;

import java.util.Map;

/**
 * What was known of producers when the log ended at an offset. A value.
 *
 * @param offset exclusive: batches below it are accounted for
 * @param forgetful some producer may have been forgotten
 * @param producers by producer id
 */
public record ProducerSnapshot(
        long offset,
        boolean forgetful,
        Map<Long, ProducerState> producers,
        TransactionSnapshot transactions) {

    public ProducerSnapshot {
        producers = Map.copyOf(producers);
    }

    /** For a log that continues at an offset without knowing the producers before it. */
    public static ProducerSnapshot unknownAt(long offset) {
        return new ProducerSnapshot(offset, true, Map.of(), TransactionSnapshot.NONE);
    }

    /** Whether the log has had a transactional batch or a marker that still matters. */
    boolean hasTransactions() {
        return !transactions.equals(TransactionSnapshot.NONE)
                || producers.values().stream().anyMatch(state -> state.lastMarker() != null);
    }
}
