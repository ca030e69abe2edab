package io.kq.metadata.raft;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.metadata.raft.SegmentReader.Tail;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Splits segments that were written with a larger segment size. Ratis reads a segment into memory
 * whole, for all groups at once, so such a log could keep a voter from starting.
 *
 * <p>The pieces are synced in a staging directory that is named after their segment. Deleting the
 * segment commits the split: after a crash the pieces are dropped if it still exists, and moved
 * into the log if not. It blocks, and runs before Ratis starts.
 */
final class SegmentSplit {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentSplit.class);

    private static final int COPY_BYTES = 1 << 16;

    /** The next {@code bytes} of a segment, and the file that they go to. */
    private record Piece(Segment target, long bytes) {}

    private SegmentSplit() {}

    static Path staging(GroupDirectory group) {
        return group.root().resolve("split");
    }

    /**
     * Cleans up after a split, which a crash may have interrupted: completes it if it was
     * committed, and otherwise discards its pieces.
     */
    static void settle(GroupDirectory group) throws IOException {
        if (!Files.exists(staging(group))) {
            return;
        }
        for (Path pieces : GroupDirectory.list(staging(group))) {
            if (!Files.exists(group.log().resolve(pieces.getFileName()))) {
                for (Path piece : GroupDirectory.list(pieces)) {
                    Files.move(
                            piece,
                            group.log().resolve(piece.getFileName()),
                            StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
        DurableFile.syncDirectory(group.log());
        FileUtils.deleteFully(staging(group));
        DurableFile.syncDirectory(group.root());
    }

    /** Splits each segment that holds more than twice {@code segmentBytes}. */
    static void splitOversized(GroupDirectory group, long segmentBytes) throws IOException {
        for (Segment segment : group.segments()) {
            if (Files.size(segment.file()) > 2 * segmentBytes) {
                split(group, segment, segmentBytes);
            }
        }
    }

    private static void split(GroupDirectory group, Segment segment, long segmentBytes)
            throws IOException {
        Path directory = staging(group).resolve(segment.file().getFileName());
        List<Piece> pieces = plan(segment, directory, segmentBytes);
        if (pieces.size() < 2) {
            return;
        }
        try {
            Files.createDirectories(directory);
            write(segment, pieces);
            GroupDirectory.syncTree(staging(group));
            DurableFile.syncDirectory(group.root());
        } catch (IOException e) {
            // A full disk must not stop the voter from starting, because it may have enough memory
            // to read the segment whole.
            LOG.warn(
                    "Could not split a Raft log segment; it is read whole segment={} cause={}",
                    segment.file(),
                    e.toString());
            settle(group);
            return;
        }
        DurableFile.delete(segment.file());
        settle(group);
        LOG.info("Split a Raft log segment segment={} pieces={}", segment.file(), pieces.size());
    }

    /**
     * Divides a segment into pieces. Returns none for a damaged segment, which is left for Ratis to
     * report.
     */
    private static List<Piece> plan(Segment segment, Path directory, long segmentBytes)
            throws IOException {
        List<Piece> pieces = new ArrayList<>();
        try (SegmentReader reader = new SegmentReader(segment.file())) {
            long first = segment.firstIndex();
            long start = SegmentReader.HEADER.length;
            long end = start;
            while (reader.next() != null) {
                if (end - start >= segmentBytes) {
                    long index = segment.firstIndex() + reader.entries() - 1;
                    pieces.add(new Piece(Segment.in(directory, first, index - 1), end - start));
                    first = index;
                    start = end;
                }
                end = reader.position();
            }
            pieces.add(new Piece(Segment.in(directory, first, segment.lastIndex()), end - start));
            boolean complete =
                    segment.isOpen()
                            || segment.firstIndex() + reader.entries() - 1 == segment.lastIndex();
            return complete && reader.tail() == Tail.CLEAN ? pieces : List.of();
        }
    }

    private static void write(Segment segment, List<Piece> pieces) throws IOException {
        try (InputStream in = Files.newInputStream(segment.file())) {
            in.skipNBytes(SegmentReader.HEADER.length);
            for (Piece piece : pieces) {
                try (OutputStream out = Files.newOutputStream(piece.target().file())) {
                    out.write(SegmentReader.HEADER);
                    for (long left = piece.bytes(); left > 0; left -= COPY_BYTES) {
                        out.write(in.readNBytes((int) Math.min(left, COPY_BYTES)));
                    }
                }
            }
        }
    }
}
