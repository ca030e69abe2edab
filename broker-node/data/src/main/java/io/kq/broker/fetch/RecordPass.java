package io.kq.broker.fetch;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.Watermarks;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.UnpackBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads all partitions of a unary gRPC fetch, once for each attempt of its {@link PartitionPoll}. A
 * poll makes an attempt whenever a partition changes, and a final one when the fetch's wait time
 * expires. An attempt copies records to the heap as soon as one partition has data or an error. It
 * always reads on a background thread, because it may have to decompress them.
 *
 * @param bytesMax the limit for all partitions together
 */
record RecordPass(List<LocalRead> parts, long bytesMax, UnpackBudget budget)
        implements PartitionPoll.Pass<List<PartitionRead>> {

    @Override
    public List<ReadReplica> replicas() {
        return parts.stream().map(LocalRead::replica).toList();
    }

    @Override
    public boolean hasRecordsOrError() {
        return parts.stream().anyMatch(LocalRead::hasRecordsOrError);
    }

    @Override
    public boolean mayBlock(boolean waitExpired) {
        return waitExpired || hasRecordsOrError();
    }

    @Override
    public Optional<List<PartitionRead>> read(boolean waitExpired, boolean inBackground) {
        if (!inBackground) {
            return Optional.empty();
        }
        List<PartitionRead> reads = readAll();
        boolean downloading =
                parts.stream().anyMatch(LocalRead::isRemote)
                        && reads.stream().allMatch(RecordPass::isEmpty);
        return downloading && !waitExpired ? Optional.empty() : Optional.of(reads);
    }

    private static boolean isEmpty(PartitionRead read) {
        return read.failure() == null && read.nextOffset() == read.target().offset();
    }

    /** Does nothing, because the results hold only heap memory. */
    @Override
    public void discard(List<PartitionRead> reads) {}

    private List<PartitionRead> readAll() {
        List<PartitionRead> reads = new ArrayList<>(parts.size());
        long remainingBytes = bytesMax;
        for (LocalRead part : parts) {
            PartitionRead read = readPart(part, remainingBytes);
            if (remainingBytes < bytesMax && read.sizeBytes() > remainingBytes) {
                // Only the first batch of the response may exceed the limit.
                read = readPart(part, 0);
            }
            reads.add(read);
            remainingBytes -= read.sizeBytes();
        }
        return reads;
    }

    private PartitionRead readPart(LocalRead part, long remainingBytes) {
        FetchTarget target = part.target();
        LeaderLog log = part.replica().reads();
        ReadStep step = part.step();
        try {
            if (!step.knowsNewerLeader()) {
                // Rejects the read until a new leader knows its high watermark.
                log.latestOffset();
            }
            step.checkNotDiverged();
            Watermarks marks = log.watermarks();
            if (remainingBytes <= 0) {
                return PartitionRead.plain(target, List.of(), 0, target.offset(), marks);
            }
            int partBytesMax = (int) Math.min(target.bytesMax(), remainingBytes);
            LogSlice verified = step.verified(step.locate(marks, partBytesMax), marks, false);
            try (LogSlice slice = step.withoutAborted(verified)) {
                return copy(target, slice, marks, partBytesMax);
            }
        } catch (RemoteMissException miss) {
            return PartitionRead.plain(target, List.of(), 0, target.offset(), log.watermarks());
        } catch (RejectedException reason) {
            return PartitionRead.failed(target, reason);
        } catch (IOException e) {
            return PartitionRead.failed(target, step.unreadable(e));
        }
    }

    private PartitionRead copy(
            FetchTarget target, LogSlice slice, Watermarks marks, int partBytesMax)
            throws IOException {
        UnpackBudget.Copy reservedCopy = budget.reserveCopy(slice.sizeBytes());
        try {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, bytes);
            bytes.flip();
            if (target.form() == FetchTarget.Form.PACKED || !bytes.hasRemaining()) {
                return PartitionRead.packed(target, bytes, slice.nextOffset(), marks);
            }
            try (PlainCursor cursor = new PlainCursor(budget, bytes, target.offset(), () -> true)) {
                List<BatchRecord> records = cursor.take(partBytesMax);
                return PartitionRead.plain(
                        target, records, cursor.takenBytes(), cursor.nextOffset(), marks);
            }
        } finally {
            reservedCopy.release();
        }
    }
}
