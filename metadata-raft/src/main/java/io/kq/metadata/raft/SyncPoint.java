package io.kq.metadata.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * How far the open segment of a Raft log is known to be synced: a lower bound, kept in a file of
 * its own. After a power cut, recovery uses it to distinguish a torn write from damage to
 * acknowledged entries.
 *
 * @param segmentFirstIndex names the segment; the sync point says nothing about any other
 * @param index the entries of that segment up to this one were synced
 */
record SyncPoint(long segmentFirstIndex, long index) {

    /** Matches no segment. */
    static final SyncPoint NONE = new SyncPoint(-1, -1);

    private static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

    static Path file(GroupDirectory group) {
        return group.root().resolve("sync-point");
    }

    /**
     * Reads the sync point of the open segment. Empty if the file is missing or corrupt, or is
     * about another segment. Blocking.
     */
    static Optional<SyncPoint> read(GroupDirectory group, GroupDirectory.Segment open)
            throws IOException {
        byte[] bytes = Files.exists(file(group)) ? Files.readAllBytes(file(group)) : new byte[0];
        if (bytes.length != BYTES) {
            return Optional.empty();
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return Optional.of(new SyncPoint(fields.getLong(), fields.getLong()))
                .filter(point -> Arrays.equals(point.toBytes(), bytes))
                .filter(point -> point.segmentFirstIndex == open.firstIndex());
    }

    /** Both numbers and their CRC32C. */
    byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(segmentFirstIndex).putLong(index);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, bytes.position());
        return bytes.putInt((int) crc.getValue()).array();
    }
}
