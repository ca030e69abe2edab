package io.kq.log.producer;

import java.util.List;
import java.util.Map;

/**
 * A log's transactions at one offset. Taken at the end of a segment, it is also that segment's
 * aborted-transaction index. A value.
 *
 * @param open the first offset of each open transaction, by producer id
 * @param ended transactions whose markers are not known to be replicated, oldest first
 * @param abortsFrom {@code aborts} has every transaction that was aborted from this offset on
 * @param aborts in the order of their markers
 * @param lastAbortOffset of the newest abort marker that ended a transaction; -1: none
 * @param lastMarkers the newest markers that have no batch between them
 */
public record TransactionSnapshot(
        Map<Long, Long> open,
        List<Span> ended,
        long abortsFrom,
        List<AbortedTransaction> aborts,
        long lastAbortOffset,
        Span lastMarkers) {

    /** Of a log that has never had a transaction. */
    public static final TransactionSnapshot NONE =
            new TransactionSnapshot(Map.of(), List.of(), 0, List.of(), -1, new Span(-1, -1));

    /** Consecutive offsets that end with a marker, both inclusive. */
    public record Span(long firstOffset, long markerOffset) {}

    public TransactionSnapshot {
        open = Map.copyOf(open);
        ended = List.copyOf(ended);
        aborts = List.copyOf(aborts);
    }

    /**
     * Adds the aborted transactions that overlap {@code [fromOffset, toOffset)} to {@code found}.
     */
    public void collectAborts(long fromOffset, long toOffset, List<AbortedTransaction> found) {
        AbortedTransaction.collect(aborts, fromOffset, toOffset, found);
    }

    /** Whether a transaction that starts below {@code offset} is still open. */
    public boolean hasOpenBelow(long offset) {
        return open.values().stream().anyMatch(first -> first < offset);
    }
}
