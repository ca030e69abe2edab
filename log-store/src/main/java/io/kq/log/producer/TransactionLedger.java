package io.kq.log.producer;

import io.kq.log.producer.TransactionSnapshot.Span;
import io.kq.protocol.record.TransactionMarker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The transactions of one log: which are open, which hold back the last stable offset, and which
 * were aborted in the active segment. It is told of batches in log order. Pure; one thread at a
 * time.
 */
public final class TransactionLedger {
    /** A follower or a replay never learns which markers are replicated, so spans are merged. */
    static final int ENDED_MAX = 256;

    /** The first offset by producer id, in ascending order of that offset. */
    private final Map<Long, Long> open = new LinkedHashMap<>();

    /** The numbers of the transactions that this replica opened as the leader. Not in snapshots. */
    private final Map<Long, Integer> confirmed = new HashMap<>();

    /** Invariant: first offsets and marker offsets both ascend. */
    private final Deque<Span> ended;

    private List<AbortedTransaction> aborts;
    private long abortsFrom;
    private long lastAbortOffset;
    private Span lastMarkers;

    /** The state in a snapshot. */
    public TransactionLedger(TransactionSnapshot snapshot) {
        snapshot.open().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(entry -> open.put(entry.getKey(), entry.getValue()));
        this.ended = new ArrayDeque<>(snapshot.ended());
        this.aborts = new ArrayList<>(snapshot.aborts());
        this.abortsFrom = snapshot.abortsFrom();
        this.lastAbortOffset = snapshot.lastAbortOffset();
        this.lastMarkers = snapshot.lastMarkers();
    }

    /** A transactional batch opens its producer's transaction, unless that is open. */
    public void onBatch(long producerId, long baseOffset) {
        open.putIfAbsent(producerId, baseOffset);
    }

    /** The producer's next batch opens the transaction with this number. */
    void onConfirmed(long producerId, int number) {
        confirmed.put(producerId, number);
    }

    /** Zero if another replica opened the producer's transaction, or none is open. */
    int confirmedNumber(long producerId) {
        return confirmed.getOrDefault(producerId, 0);
    }

    /** A marker ends its producer's transaction, if that wrote to this log. */
    public void onMarker(TransactionMarker marker, long offset) {
        boolean follows = offset > 0 && offset == lastMarkers.markerOffset() + 1;
        lastMarkers = new Span(follows ? lastMarkers.firstOffset() : offset, offset);
        confirmed.remove(marker.producerId());
        Long firstOffset = open.remove(marker.producerId());
        if (firstOffset == null) {
            return;
        }
        addEnded(new Span(firstOffset, offset));
        if (!marker.commit()) {
            aborts.add(
                    new AbortedTransaction(
                            marker.producerId(), firstOffset, offset, firstOpenOr(offset + 1)));
            lastAbortOffset = offset;
        }
    }

    private void addEnded(Span span) {
        // A span inside the new one can never be the one that holds back the last stable offset.
        while (!ended.isEmpty() && ended.getLast().firstOffset() >= span.firstOffset()) {
            ended.removeLast();
        }
        ended.addLast(span);
        if (ended.size() > ENDED_MAX) {
            // Merging can only lower the last stable offset. The oldest span is left as it is, so
            // that the high watermark gets past it however many markers follow.
            Span oldest = ended.removeFirst();
            Span second = ended.removeFirst();
            Span third = ended.removeFirst();
            ended.addFirst(new Span(second.firstOffset(), third.markerOffset()));
            ended.addFirst(oldest);
        }
    }

    private long firstOpenOr(long otherwise) {
        return open.isEmpty() ? otherwise : Math.min(otherwise, open.values().iterator().next());
    }

    /**
     * The first offset of the oldest transaction whose marker is not below the high watermark, or
     * else the high watermark. Markers below it count as replicated from now on.
     */
    long lastStableOffset(long highWatermark) {
        while (!ended.isEmpty() && ended.getFirst().markerOffset() < highWatermark) {
            ended.removeFirst();
        }
        long stable = firstOpenOr(highWatermark);
        return ended.isEmpty() ? stable : Math.min(stable, ended.getFirst().firstOffset());
    }

    long withoutLastMarkers(long endOffset) {
        boolean within =
                endOffset > lastMarkers.firstOffset()
                        && endOffset <= lastMarkers.markerOffset() + 1;
        return within ? Math.max(0, lastMarkers.firstOffset()) : endOffset;
    }

    /** Drops the aborts of the segments before the one that starts at this offset. */
    public void onSegmentStart(long baseOffset) {
        aborts =
                new ArrayList<>(
                        aborts.stream().filter(a -> a.markerOffset() >= baseOffset).toList());
        abortsFrom = Math.max(abortsFrom, baseOffset);
    }

    boolean isOpen(long producerId) {
        return open.containsKey(producerId);
    }

    Map<Long, Long> open() {
        return Map.copyOf(open);
    }

    List<AbortedTransaction> aborts() {
        return aborts;
    }

    long lastAbortOffset() {
        return lastAbortOffset;
    }

    /** The state as a value. */
    public TransactionSnapshot snapshot() {
        return new TransactionSnapshot(
                open, List.copyOf(ended), abortsFrom, aborts, lastAbortOffset, lastMarkers);
    }
}
