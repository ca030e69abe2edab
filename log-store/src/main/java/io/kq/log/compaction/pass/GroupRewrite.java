package io.kq.log.compaction.pass;

import io.kq.log.compaction.BatchVerdict;
import io.kq.log.compaction.BatchVerdict.Empties;
import io.kq.log.compaction.BatchVerdict.Goes;
import io.kq.log.compaction.BatchVerdict.Shrinks;
import io.kq.log.compaction.Throttle;
import io.kq.log.compaction.TransactionChoice;
import io.kq.log.layout.Replacement;
import io.kq.log.layout.SegmentName;
import io.kq.log.segment.Segment;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.BatchRewrite;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Makes one segment of neighbouring ones, without the records that go. */
final class GroupRewrite {

    private final CompactedLog log;
    private final SourceReader reader;
    private final TransactionChoice choice;
    private final Throttle throttle;
    private final List<SourceSegment> group;

    /** Records of the group that are not in its new segment. */
    private long removedCount;

    GroupRewrite(
            CompactedLog log,
            SourceReader reader,
            TransactionChoice choice,
            Throttle throttle,
            List<SourceSegment> group) {
        this.log = log;
        this.reader = reader;
        this.choice = choice;
        this.throttle = throttle;
        this.group = group;
    }

    long removedCount() {
        return removedCount;
    }

    long sizeBytes() {
        return group.stream().mapToLong(source -> source.segment().sizeBytes()).sum();
    }

    /** Whether it is worth it: there are several segments, or something of the one goes. */
    boolean changesSomething() throws IOException {
        return group.size() > 1
                || !reader.forEach(group.get(0), 0, (header, bytes) -> !changes(header, bytes));
    }

    private boolean changes(RecordBatchHeader header, ByteBuffer bytes) {
        BatchVerdict verdict = withRecords(header, bytes, records -> choice.judge(header, records));
        // An empty transactional batch must really go: its marker may go after it.
        return verdict instanceof Shrinks
                || verdict.removedCount() > 0
                || (verdict instanceof Goes && header.isTransactional());
    }

    private <T> T withRecords(
            RecordBatchHeader header, ByteBuffer bytes, Function<Optional<RecordReader>, T> use) {
        return choice.reads(header)
                ? SourceReader.withRecords(bytes, use)
                : use.apply(Optional.empty());
    }

    /**
     * Writes the new segment and puts it in place.
     *
     * @throws PassAbandonedException if the log is not what it was
     * @throws RejectedException DISK_FULL, STORAGE_FAULT
     */
    Segment run() throws IOException {
        requireRoom();
        choice.rewindGroup();
        Replacement replacement = replacement();
        CleanedFile file =
                CleanedFile.create(log, log.directory().resolve(replacement.unfinishedName()));
        boolean done = false;
        try {
            for (SourceSegment source : group) {
                reader.forEach(source, 0, (header, bytes) -> rewrite(header, bytes, file));
            }
            Segment compacted =
                    file.finish(replacement.segment(), group.get(0).segment().startedMillis());
            Invariant.check(
                    compacted.baseOffset() + file.offsetCount() == replacement.endOffset()
                            || !log.isCurrent(),
                    "%s has batches for only %d offsets",
                    replacement,
                    file.offsetCount());
            done = log.replace(replacement, segments(), compacted);
            if (!done) {
                throw new PassAbandonedException();
            }
            return compacted;
        } finally {
            file.release();
            if (!done) {
                file.discard();
            }
        }
    }

    private void requireRoom() {
        if (!log.hasRoom(sizeBytes())) {
            throw new RejectedException(
                    ErrorCode.DISK_FULL,
                    "compaction needs "
                            + sizeBytes()
                            + " free bytes to rewrite segments of "
                            + log.directory()
                            + ", but the disk has less outside its reserve");
        }
    }

    private List<Segment> segments() {
        return group.stream().map(SourceSegment::segment).toList();
    }

    private Replacement replacement() {
        int generation = 0;
        for (Segment segment : segments()) {
            generation = Math.max(generation, segment.generation());
        }
        long base = group.get(0).segment().baseOffset();
        return new Replacement(
                new SegmentName(base, generation + 1), group.get(group.size() - 1).endOffset());
    }

    private boolean rewrite(RecordBatchHeader header, ByteBuffer bytes, CleanedFile file) {
        long before = file.sizeBytes();
        Judged judged = withRecords(header, bytes, records -> judged(header, bytes, records));
        removedCount += judged.verdict().removedCount();
        if (judged.verdict() instanceof Goes goes) {
            file.drop(header, goes.lacksTombstone());
        } else {
            file.keep(judged.kept());
        }
        throttle.took(file.sizeBytes() - before);
        return true;
    }

    /** A verdict, and what stays of the batch unless it goes. */
    private record Judged(BatchVerdict verdict, ByteBuffer kept) {}

    private Judged judged(
            RecordBatchHeader header, ByteBuffer bytes, Optional<RecordReader> records) {
        BatchVerdict verdict = choice.judge(header, records);
        ByteBuffer kept = bytes;
        if (verdict instanceof Empties empties) {
            kept = BatchFilter.emptied(header);
            if (empties.lacksTombstone()) {
                BatchRewrite.setLacksTombstone(kept);
            }
        } else if (verdict instanceof Shrinks shrinks && records.isPresent()) {
            kept =
                    BatchFilter.retain(
                            records.get(), shrinks.retained(), shrinks.deleteHorizonMillis());
        }
        return new Judged(verdict, kept);
    }
}
