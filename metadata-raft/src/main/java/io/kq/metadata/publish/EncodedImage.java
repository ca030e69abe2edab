package io.kq.metadata.publish;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.RecordSize;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A snapshot of an image, encoded in parts and shared by the followers that are loading it. A part
 * is encoded when the first follower reaches it. Used only on the feed's event loop.
 */
final class EncodedImage {

    private static final int PART_BYTES = 256 << 10;

    private final long index;
    private final long term;
    private final FeedEncoder encoder;
    private final Iterator<MetadataRecord> remaining;
    private final List<byte[]> parts = new ArrayList<>();

    EncodedImage(MetadataImage image, FeedEncoder encoder) {
        this.index = image.index();
        this.term = image.term();
        this.encoder = encoder;
        this.remaining = ImageRecords.of(image);
    }

    long index() {
        return index;
    }

    long term() {
        return term;
    }

    /** Returns a part. Parts must be read in order, and not beyond the last. */
    byte[] part(int number) {
        if (number == parts.size()) {
            parts.add(encodeNext());
        }
        return parts.get(number);
    }

    /** Whether a part that was read completes the image. */
    boolean isLast(int number) {
        return number == parts.size() - 1 && !remaining.hasNext();
    }

    private byte[] encodeNext() {
        List<MetadataRecord> records = new ArrayList<>();
        int bytes = 0;
        while (remaining.hasNext() && bytes < PART_BYTES) {
            MetadataRecord record = remaining.next();
            bytes += RecordSize.boundBytes(List.of(record));
            records.add(record);
        }
        return encoder.imagePart(records, !remaining.hasNext());
    }
}
