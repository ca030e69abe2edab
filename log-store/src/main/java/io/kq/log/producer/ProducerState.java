package io.kq.log.producer;

import io.kq.protocol.record.TransactionMarker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a partition knows of one producer.
 *
 * @param epoch of its current incarnation
 * @param lastBatches of that incarnation, oldest first, at most {@link #BATCHES_MAX}; none if only
 *     a marker has this epoch
 * @param lastAppendMillis when it last appended, by this node's wall clock
 * @param lastMarker null: none of its transactions has ended here
 */
public record ProducerState(
        short epoch,
        List<SequencedBatch> lastBatches,
        long lastAppendMillis,
        @Nullable LastMarker lastMarker) {

    /** As many as a producer may have in flight: a retry of any of them is recognized (KIP-98). */
    public static final int BATCHES_MAX = 5;

    /** Of a producer without a marker. */
    public static final int NO_COORDINATOR_EPOCH = -1;

    /** Where the producer's newest marker is, and the highest number that its markers had. */
    public record LastMarker(long offset, int coordinatorEpoch) {}

    public ProducerState {
        lastBatches = List.copyOf(lastBatches);
        if ((lastBatches.isEmpty() && lastMarker == null) || lastBatches.size() > BATCHES_MAX) {
            throw new IllegalArgumentException("1 to 5 batches, not " + lastBatches.size());
        }
    }

    /** The sequence of its last record in this epoch; -1: there is none. */
    public int lastSequence() {
        return lastBatches.isEmpty() ? -1 : last().lastSequence();
    }

    /** The offset of its last record or marker. */
    public long lastOffset() {
        return Math.max(
                lastBatches.isEmpty() ? -1 : last().nextOffset() - 1,
                lastMarker == null ? -1 : lastMarker.offset());
    }

    /** The number of its last transaction that ended here, or {@link #NO_COORDINATOR_EPOCH}. */
    public int coordinatorEpoch() {
        return lastMarker == null ? NO_COORDINATOR_EPOCH : lastMarker.coordinatorEpoch();
    }

    /** Whether its last batch, or without one its last marker, is before an offset. */
    boolean wroteOnlyBefore(long offset) {
        return (lastBatches.isEmpty() ? lastOffset() : last().baseOffset()) < offset;
    }

    private SequencedBatch last() {
        return lastBatches.get(lastBatches.size() - 1);
    }

    /** The state after a marker. Sequences start again if it has a higher epoch. */
    static ProducerState after(
            @Nullable ProducerState known, TransactionMarker marker, long offset, long nowMillis) {
        int before = known == null ? NO_COORDINATOR_EPOCH : known.coordinatorEpoch();
        LastMarker last = new LastMarker(offset, Math.max(before, marker.coordinatorEpoch()));
        return known == null || marker.producerEpoch() > known.epoch
                ? new ProducerState(marker.producerEpoch(), List.of(), nowMillis, last)
                : new ProducerState(known.epoch, known.lastBatches, nowMillis, last);
    }

    /** With one more batch of the same epoch. */
    ProducerState plus(SequencedBatch batch, long nowMillis) {
        int kept = Math.min(lastBatches.size(), BATCHES_MAX - 1);
        SequencedBatch[] batches = new SequencedBatch[kept + 1];
        for (int i = 0; i < kept; i++) {
            batches[i] = lastBatches.get(lastBatches.size() - kept + i);
        }
        batches[kept] = batch;
        return new ProducerState(epoch, List.of(batches), nowMillis, lastMarker);
    }
}
