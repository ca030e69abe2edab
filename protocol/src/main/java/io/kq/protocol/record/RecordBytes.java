package io.kq.protocol.record;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A record's key and value where they lie in their batch, whose bytes must not change meanwhile.
 */
public final class RecordBytes {
    private final byte[] batch;
    private final int keyAt;
    private final int keyLength;
    private final int valueAt;
    private final int valueLength;

    /** A negative length stands for what the record has not. */
    RecordBytes(byte[] batch, int keyAt, int keyLength, int valueAt, int valueLength) {
        this.batch = batch;
        this.keyAt = keyAt;
        this.keyLength = keyLength;
        this.valueAt = valueAt;
        this.valueLength = valueLength;
    }

    /** Read-only, from position 0 to the limit; null if there is none. */
    public @Nullable ByteBuffer key() {
        return view(keyAt, keyLength);
    }

    /** Read-only, from position 0 to the limit; null for a tombstone. */
    public @Nullable ByteBuffer value() {
        return view(valueAt, valueLength);
    }

    private @Nullable ByteBuffer view(int from, int length) {
        return length < 0 ? null : ByteBuffer.wrap(batch).slice(from, length).asReadOnlyBuffer();
    }
}
