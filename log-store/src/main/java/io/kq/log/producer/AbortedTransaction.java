package io.kq.log.producer;

import java.util.List;

/**
 * An entry of the aborted-transaction index.
 *
 * @param firstOffset of its first record
 * @param markerOffset of its abort marker
 * @param stableOffset no transaction that starts below this offset ends after the marker
 */
public record AbortedTransaction(
        long producerId, long firstOffset, long markerOffset, long stableOffset) {

    /**
     * Adds the entries that overlap {@code [fromOffset, toOffset)} to {@code found}.
     *
     * @param entries in the order of their markers
     */
    static void collect(
            List<AbortedTransaction> entries,
            long fromOffset,
            long toOffset,
            List<AbortedTransaction> found) {
        for (int i = firstEndingFrom(entries, fromOffset); i < entries.size(); i++) {
            AbortedTransaction entry = entries.get(i);
            if (entry.firstOffset < toOffset) {
                found.add(entry);
            }
            if (entry.stableOffset >= toOffset) {
                return;
            }
        }
    }

    private static int firstEndingFrom(List<AbortedTransaction> entries, long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).markerOffset < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
