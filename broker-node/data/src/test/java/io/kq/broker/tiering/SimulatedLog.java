package io.kq.broker.tiering;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.CleanupPlan;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.role.TierMatch;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A leader's log with one batch for each offset. A record is known by its offset and epoch. */
final class SimulatedLog implements LedLog {

    static final int BATCH_BYTES = RecordBatchHeader.SIZE_BYTES;
    private static final int SEGMENT_BATCHES = 7;

    /** By offset, also of what is deleted; -1 for what this log never had. */
    final List<Integer> epochs;

    long start;

    /** One placeholder stands for the offsets from the start to this one. */
    long compactedEnd;

    private final int epoch;
    private final BooleanSupplier leading;

    SimulatedLog(int epoch, long start, List<Integer> epochs, BooleanSupplier leading) {
        this.epoch = epoch;
        this.start = start;
        this.epochs = new ArrayList<>(epochs);
        this.leading = leading;
    }

    SimulatedLog copy() {
        return new SimulatedLog(epoch, start, epochs, () -> false);
    }

    boolean continues(TierPointer tier) {
        int last = epochs.lastIndexOf(tier.lastEpoch());
        return TierMatch.continues(
                tier,
                new LogEnds(start, logEndOffset(), logEndOffset(), -1),
                () -> last < start ? -1 : last + 1);
    }

    void restartAt(long offset) {
        epochs.clear();
        epochs.addAll(Collections.nCopies((int) offset, -1));
        start = offset;
    }

    @Override
    public TopicIdPartition id() {
        return TierWorld.PARTITION;
    }

    @Override
    public int leaderEpoch() {
        return epoch;
    }

    @Override
    public boolean isLeading() {
        return leading.getAsBoolean();
    }

    @Override
    public long localStartOffset() {
        return start;
    }

    @Override
    public long stableEndOffset() {
        return logEndOffset();
    }

    @Override
    public long highWatermark() {
        return logEndOffset();
    }

    @Override
    public long logEndOffset() {
        return epochs.size();
    }

    @Override
    public long compactedEndOffset() {
        return compactedEnd;
    }

    @Override
    public long bytesFrom(long offset) {
        return Math.max(0, logEndOffset() - Math.max(start, offset)) * BATCH_BYTES;
    }

    @Override
    public List<SegmentFacts> segments() {
        List<SegmentFacts> all = new ArrayList<>();
        for (long base = start; base < logEndOffset(); base = segmentEnd(base)) {
            all.add(
                    new SegmentFacts(
                            segmentEnd(base), (segmentEnd(base) - base) * BATCH_BYTES, () -> 0));
        }
        return all;
    }

    /** Replicas roll at different offsets. */
    private long segmentEnd(long offset) {
        return Math.min(
                logEndOffset(), offset + SEGMENT_BATCHES - (offset + epoch) % SEGMENT_BATCHES);
    }

    @Override
    public LogSlice read(long fromOffset, long toOffset, int maxBytes) {
        if (fromOffset < start || fromOffset > logEndOffset()) {
            throw new RejectedException(ErrorCode.OFFSET_OUT_OF_RANGE, "no offset " + fromOffset);
        }
        if (fromOffset < compactedEnd) {
            return new Slice(
                    start, compactedEnd, BatchFilter.placeholder(start, compactedEnd - 1, epoch));
        }
        long end =
                Math.min(
                        Math.min(toOffset, segmentEnd(fromOffset)),
                        fromOffset + maxBytes / BATCH_BYTES);
        ByteBuffer bytes = ByteBuffer.allocate((int) (end - fromOffset) * BATCH_BYTES);
        for (long offset = fromOffset; offset < end; offset++) {
            bytes.put(BatchFilter.placeholder(offset, offset, epochs.get((int) offset)));
        }
        return new Slice(fromOffset, end, bytes.flip());
    }

    @Override
    public Optional<ProducerSnapshot> producersAt(long offset) {
        return Optional.of(ProducerSnapshot.unknownAt(offset));
    }

    @Override
    public CompletableFuture<CleanupPlan> planRetention(
            RetentionPolicy policy, Holder.Search<ObjectStoreException> search)
            throws ObjectStoreException {
        return completedFuture(new CleanupPlan(0, search.retainedFrom(policy), List.of()));
    }

    @Override
    public void onStoreCompared(long generation, Optional<String> laterUploads) {}

    @Override
    public void deleteBefore(long offset) {
        start = Math.max(start, offset);
    }

    private record Slice(long baseOffset, long nextOffset, ByteBuffer bytes) implements LogSlice {

        @Override
        public int sizeBytes() {
            return bytes.limit();
        }

        @Override
        public boolean isHot() {
            return true;
        }

        @Override
        public void read(int position, ByteBuffer target) {
            target.put(bytes.slice(position, target.remaining()));
        }

        @Override
        public void verify() {}

        @Override
        public void close() {}
    }
}
