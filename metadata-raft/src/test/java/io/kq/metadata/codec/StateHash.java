package io.kq.metadata.codec;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Compares the metadata of nodes. */
public final class StateHash {

    private StateHash() {}

    /**
     * A checksum over the whole state, its place in the log included: equal on all nodes that
     * applied the same entry (invariant M5). Cost grows with the image.
     */
    public static long of(MetadataImage image) {
        CRC32C records = new CRC32C();
        OutputStream out = new CheckedOutputStream(OutputStream.nullOutputStream(), records);
        try {
            Iterator<MetadataRecord> all = ImageRecords.of(image);
            while (all.hasNext()) {
                BatchCodec.writeRecord(all.next(), out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        CRC32C place = new CRC32C();
        place.update(ByteBuffer.allocate(16).putLong(image.index()).putLong(image.term()).flip());
        return place.getValue() << 32 | records.getValue();
    }
}
