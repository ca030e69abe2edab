package io.kq.log.producer;

import io.kq.protocol.record.RecordBatchHeader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tells whether a batch belongs to one of some aborted transactions. Immutable. */
public final class AbortedBatches {
    /** By producer id, the marker offset of each transaction by its first offset. */
    private final Map<Long, TreeMap<Long, Long>> ranges = new HashMap<>();

    public AbortedBatches(List<AbortedTransaction> transactions) {
        for (AbortedTransaction aborted : transactions) {
            ranges.computeIfAbsent(aborted.producerId(), id -> new TreeMap<>())
                    .put(aborted.firstOffset(), aborted.markerOffset());
        }
    }

    /** False for the markers themselves. */
    public boolean contains(RecordBatchHeader header) {
        TreeMap<Long, Long> own = header.isTransactional() ? ranges.get(header.producerId()) : null;
        Map.Entry<Long, Long> range = own == null ? null : own.floorEntry(header.baseOffset());
        return range != null && header.baseOffset() < range.getValue();
    }
}
