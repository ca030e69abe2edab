package io.kq.metadata.raft;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.metadata.raft.SegmentReader.Tail;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates a torn write, which a power cut can leave at the end of the open segment of a Raft log.
 * The sectors of that write reach the disk in any order, and the others keep their preallocated
 * zeros; Ratis takes that for damage and refuses to start. The entries were never acknowledged, so
 * truncating them loses nothing.
 *
 * <p>A tail counts as torn only if it begins after the {@link SyncPoint} (the last entry that is
 * known to be synced) and its first bad entry lacks a sector. Without a sync point it must be zeros
 * to the end. Anything else stays as it is, and the voter does not start. It blocks, and runs
 * before Ratis starts.
 */
final class LogTailRepair {

    private static final Logger LOG = LoggerFactory.getLogger(LogTailRepair.class);

    /** The smallest unit that a disk writes whole. */
    private static final int SECTOR_BYTES = 512;

    private LogTailRepair() {}

    /**
     * Repairs the open segment of a group, if it has one.
     *
     * @throws IOException synced entries are damaged or missing
     */
    static void repair(GroupDirectory group) throws IOException {
        Optional<Segment> open = group.openSegment();
        if (open.isEmpty()) {
            return;
        }
        Segment segment = open.get();
        Optional<SyncPoint> synced = SyncPoint.read(group, segment);
        try (SegmentReader reader = new SegmentReader(segment.file())) {
            Tail tail = reader.tail();
            long firstBad = segment.firstIndex() + reader.entries();
            if (synced.isPresent() && firstBad <= synced.get().index()) {
                throw damaged(group, segment, firstBad, synced.get());
            }
            if (tail == Tail.UNFINISHED
                    || (tail == Tail.BROKEN
                            && synced.isPresent()
                            && lacksASector(segment, reader.position(), reader.frameEnd()))) {
                truncate(segment, reader.position());
            }
        }
    }

    private static IOException damaged(
            GroupDirectory group, Segment segment, long firstBad, SyncPoint synced) {
        return new IOException(
                "the Raft log segment "
                        + segment.file()
                        + " is damaged: entry "
                        + firstBad
                        + " is unreadable, but the entries up to "
                        + synced.index()
                        + " were synced. Treat the disk as lost (kq cluster replace-voter). On the"
                        + " only voter, deleting "
                        + SyncPoint.file(group)
                        + " accepts the loss of entries at the end of the log");
    }

    /**
     * Whether any sector of the entry's frame was never written: from the frame's start on, it has
     * only zeros.
     */
    private static boolean lacksASector(Segment segment, long frameStart, long frameEnd)
            throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "r")) {
            byte[] sector = new byte[SECTOR_BYTES];
            file.seek(frameStart);
            for (long at = frameStart; at < frameEnd; at = file.getFilePointer()) {
                int length = (int) Math.min(SECTOR_BYTES - at % SECTOR_BYTES, file.length() - at);
                file.readFully(sector, 0, length);
                if (SegmentReader.isZeros(sector, 0, length)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static void truncate(Segment segment, long position) throws IOException {
        LOG.warn(
                "Truncated an unsynced write from the Raft log segment={} position={}",
                segment.file(),
                position);
        try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "rw")) {
            file.setLength(position);
            file.getFD().sync();
        }
    }
}
