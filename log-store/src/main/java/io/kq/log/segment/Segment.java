package io.kq.log.segment;

import io.kq.log.io.LogFile;
import io.kq.log.io.OpenFiles;
import io.kq.log.io.SegmentFile;
import io.kq.log.layout.SegmentName;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A log segment: a file of concatenated record batches. One thread appends at a time, and any
 * thread may read. A segment is sealed when the next one is rolled, and then changes only if the
 * log is truncated.
 */
public final class Segment {

    /** The timestamp of a segment that has none. */
    private static final long NONE = -1;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final SegmentName name;
    private final SegmentFile file;

    /** The wall-clock time at which the first batch was appended. Only the appender writes it. */
    private volatile long startedMillis;

    /**
     * The end of the last complete batch. The appender advances it after a write has succeeded, so
     * readers never see a partial batch, although the file may briefly be longer.
     */
    private volatile long sizeBytes;

    /**
     * The largest timestamp of the batches, or {@link #UNKNOWN} until this process has seen them
     * all. A truncation leaves it unchanged, so it can be too large but never too small.
     */
    private volatile long newestTimestampMillis;

    /** The max timestamp of the first batch, or {@link #UNKNOWN} until it is read. */
    private volatile long firstTimestampMillis = UNKNOWN;

    /** An in-memory index of the newest batches. Null once the segment is sealed. */
    private volatile @Nullable RecentBatches recent = new RecentBatches();

    private Segment(SegmentName name, SegmentFile file, long sizeBytes, long startedMillis) {
        this.newestTimestampMillis = sizeBytes == 0 ? NONE : UNKNOWN;
        this.name = name;
        this.file = file;
        this.sizeBytes = sizeBytes;
        this.startedMillis = startedMillis;
    }

    /** Creates an empty segment and its file. */
    public static Segment create(
            OpenFiles openFiles, Path directory, long baseOffset, long nowMillis)
            throws IOException {
        SegmentName name = SegmentName.appended(baseOffset);
        SegmentFile file = openFiles.create(directory.resolve(name.fileName()));
        return new Segment(name, file, 0, nowMillis);
    }

    /** Wraps an existing segment file, which is opened on first use. */
    public static Segment existing(
            SegmentFile file, SegmentName name, long sizeBytes, long startedMillis) {
        return new Segment(name, file, sizeBytes, startedMillis);
    }

    public long baseOffset() {
        return name.baseOffset();
    }

    /**
     * How often compaction has rewritten this offset range, as recorded in the file's name. It is 0
     * for a segment that appends created.
     */
    public int generation() {
        return name.generation();
    }

    public long sizeBytes() {
        return sizeBytes;
    }

    /** When its first batch was appended. */
    public long startedMillis() {
        return startedMillis;
    }

    /**
     * Returns the largest timestamp of the first batch, or a negative value if there is none. If an
     * earlier process wrote that batch, the first call blocks to read it.
     */
    public long firstTimestampMillis() {
        if (sizeBytes == 0) {
            return NONE;
        }
        if (firstTimestampMillis == UNKNOWN) {
            firstTimestampMillis = readFirstTimestamp();
        }
        return firstTimestampMillis;
    }

    private long readFirstTimestamp() {
        ByteBuffer header = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        try {
            LogFile open = file.pin();
            try {
                return open.read(header, 0) < RecordBatchHeader.SIZE_BYTES
                        ? NONE
                        : RecordBatchHeader.read(header, 0).maxTimestamp();
            } finally {
                file.unpin();
            }
        } catch (IOException unreadable) {
            // This must not fail appends. The segment ages by wall clock, and reads report the
            // fault.
            return NONE;
        }
    }

    public SegmentFile file() {
        return file;
    }

    public Path path() {
        return file.path();
    }

    /**
     * Appends batches with one gathering write. If it throws, the segment's size is unchanged, and
     * {@link #cutBack} removes any bytes that were written.
     *
     * @param mark the append mark: the total bytes appended to the data directory so far
     */
    public void append(List<StampedBatch> run, long nowMillis, long mark) throws IOException {
        long position = sizeBytes;
        LogFile open = file.pin();
        try {
            open.write(StampedBatch.parts(run), position);
        } finally {
            file.unpin();
        }
        if (position == 0) {
            startedMillis = nowMillis;
            firstTimestampMillis = run.get(0).header().maxTimestamp();
        }
        for (int i = 0; i < run.size(); i++) {
            appended(run.get(i).header(), mark);
        }
    }

    private void appended(RecordBatchHeader header, long mark) {
        long end = sizeBytes + header.sizeBytes();
        RecentBatches batches = recent;
        if (batches != null) {
            batches.add(header, end, mark);
        }
        if (newestTimestampMillis != UNKNOWN) {
            newestTimestampMillis = Math.max(newestTimestampMillis, header.maxTimestamp());
        }
        sizeBytes = end;
    }

    /**
     * The largest timestamp, or -1 if no record has one. Empty if the segment has to be scanned.
     */
    public OptionalLong newestTimestampMillis() {
        long newest = newestTimestampMillis;
        return newest == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(newest);
    }

    /** Caches the result of scanning a sealed segment. */
    public void newestTimestampMillis(long found) {
        newestTimestampMillis = found;
    }

    /** Truncates the file to the segment's size, to remove what a failed append has left. */
    public void cutBack() throws IOException {
        truncateFile(sizeBytes);
    }

    /** Removes everything from {@code position} on, which must be the start of a batch. */
    public void truncate(long position) throws IOException {
        sizeBytes = position;
        RecentBatches batches = recent;
        if (batches != null) {
            batches.clear();
        }
        truncateFile(position);
    }

    private void truncateFile(long position) throws IOException {
        LogFile open = file.pin();
        try {
            open.truncate(position);
        } finally {
            file.unpin();
        }
    }

    /** Makes everything written so far durable, except perhaps a concurrent append. Blocking. */
    public void sync() throws IOException {
        LogFile open = file.pin();
        try {
            open.force();
        } finally {
            file.unpin();
        }
    }

    /** Marks the segment as no longer active, and drops its index of recent batches. */
    public void seal() {
        recent = null;
    }

    /** Makes the segment active again, after a truncation has removed the later ones. */
    public void unseal() {
        if (recent == null) {
            recent = new RecentBatches();
        }
    }

    /**
     * Finds the batches from the one that contains {@code fromOffset} among the most recent
     * appends, without I/O. Returns null if it is not one of them.
     */
    public @Nullable BatchRange findRecent(long fromOffset, long upperBound, int maxBytes) {
        RecentBatches batches = recent;
        return batches == null ? null : batches.find(fromOffset, upperBound, maxBytes);
    }

    /**
     * Returns the append mark (see {@link #append}) of the batch at {@code offset} if it is one of
     * the most recent appends, or else -1.
     */
    long recentMarkAt(long offset) {
        RecentBatches batches = recent;
        return batches == null ? -1 : batches.markAt(offset);
    }
}
