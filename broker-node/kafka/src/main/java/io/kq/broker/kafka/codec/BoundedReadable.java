package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Readable;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.utils.internals.ByteUtils;
import io.kq.runtime.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a frame to Kafka's generated decoders, and stops them when the decoded request would take
 * too much heap or time. They only check that an array has no more elements than the frame has
 * bytes, although an element of one byte can become an object of fifty, and its result a much
 * larger one.
 */
final class BoundedReadable implements Readable {

    /** An estimate of the heap that one decoded field takes, with its share of its object. */
    static final int FIELD_BYTES = 24;

    /** An estimate of the heap for an array element's result, such as an error with its message. */
    private static final int ELEMENT_BYTES = 128;

    /**
     * A request names a topic once for all its partitions, but each partition can repeat the name:
     * in an error, the audit log, a forwarded request and the response.
     */
    private static final int NAME_COPIES = 4;

    /** For slow input that {@link KeyCollisions} does not foresee. */
    private static final Duration TIME_MAX = Duration.ofSeconds(2);

    private static final int FIELDS_PER_TIME_CHECK = 4096;

    /** Too few to hold as many equal keys as {@link TableCost} rejects. */
    private static final int FIELDS_WITHOUT_KEY_CHECK = 400;

    private final ByteBuffer frame;
    private final long heapBytesMax;
    private final Clock clock;

    /** Runs when the request turns out to have many fields; null once it has run. */
    private @Nullable Runnable largeRequestCheck;

    private long heapBytes;
    private long fieldCount;
    private long firstCheckNanos;
    private boolean sharesFrame;

    /** The length of the last field, if it was a string. */
    private int stringBytes;

    /** The last field as the length of an array, if it can be one. */
    private int elementCount;

    /** The length of the string before that field. */
    private int nameBytes;

    BoundedReadable(ByteBuffer frame, long heapBytesMax, Clock clock) {
        this.frame = frame;
        this.heapBytesMax = heapBytesMax;
        this.clock = clock;
    }

    /**
     * Checks the keys of the body that starts here, but only if it turns out to have many fields:
     * other requests cannot be slow, and are not read twice.
     */
    void checkKeysIfLarge(ApiKeys api, short version) {
        int start = frame.position();
        largeRequestCheck =
                () ->
                        KeyCollisions.check(
                                api,
                                version,
                                frame.slice(start, frame.limit() - start),
                                heapBytesMax);
    }

    /** The estimated heap of everything read so far. */
    long heapBytes() {
        return heapBytes;
    }

    /** Whether something that was read is a view of the frame. */
    boolean sharesFrame() {
        return sharesFrame;
    }

    /** The last string is not the name of what follows, so no result repeats it. */
    void forgetName() {
        stringBytes = 0;
    }

    private ByteBuffer field() {
        charge(FIELD_BYTES);
        fieldCount++;
        nameBytes = stringBytes;
        stringBytes = 0;
        elementCount = 0;
        if (fieldCount >= FIELDS_WITHOUT_KEY_CHECK && largeRequestCheck != null) {
            largeRequestCheck.run();
            largeRequestCheck = null;
        }
        if (fieldCount == FIELDS_PER_TIME_CHECK) {
            firstCheckNanos = clock.threadCpuNanos();
        } else if (fieldCount % FIELDS_PER_TIME_CHECK == 0
                && clock.threadCpuNanos() - firstCheckNanos > TIME_MAX.toNanos()) {
            throw new IllegalArgumentException(
                    "decoding takes longer than " + TIME_MAX.toSeconds() + " s of CPU time");
        }
        return frame;
    }

    private void charge(long bytes) {
        heapBytes += bytes;
        if (heapBytes > heapBytesMax) {
            throw new HeapLimitException(heapBytesMax);
        }
    }

    private int checked(int length) {
        if (length < 0 || length > frame.remaining()) {
            throw new IllegalArgumentException(
                    "a field declares " + length + " bytes, but " + frame.remaining() + " remain");
        }
        return length;
    }

    /**
     * The decoders call this between reading an array's length and allocating the array, which is
     * the only sign of an array that they give. So it also charges the elements.
     */
    @Override
    public int remaining() {
        if (elementCount > 0 && elementCount <= frame.remaining()) {
            charge(elementCount * (ELEMENT_BYTES + (long) NAME_COPIES * nameBytes));
        }
        elementCount = 0;
        return frame.remaining();
    }

    @Override
    public byte[] readArray(int length) {
        charge(checked(length));
        byte[] bytes = new byte[length];
        field().get(bytes);
        stringBytes = length;
        return bytes;
    }

    /** A copy, so that only records depend on the frame's lifetime. */
    @Override
    public ByteBuffer readByteBuffer(int length) {
        return ByteBuffer.wrap(readArray(length));
    }

    @Override
    public @Nullable MemoryRecords readRecords(int length) {
        if (length < 0) {
            return null;
        }
        ByteBuffer view = field().slice(frame.position(), checked(length));
        frame.position(frame.position() + length);
        sharesFrame = true;
        return MemoryRecords.readableRecords(view);
    }

    @Override
    public Readable slice() {
        return new BoundedReadable(frame.slice(), heapBytesMax - heapBytes, clock);
    }

    @Override
    public byte readByte() {
        return field().get();
    }

    @Override
    public short readShort() {
        return field().getShort();
    }

    @Override
    public int readInt() {
        int value = field().getInt();
        elementCount = value;
        return value;
    }

    @Override
    public long readLong() {
        return field().getLong();
    }

    @Override
    public double readDouble() {
        return field().getDouble();
    }

    @Override
    public int readUnsignedVarint() {
        int value = ByteUtils.readUnsignedVarint(field());
        // A compact array's length is written plus one.
        elementCount = value - 1;
        return value;
    }

    @Override
    public int readVarint() {
        return ByteUtils.readVarint(field());
    }

    @Override
    public long readVarlong() {
        return ByteUtils.readVarlong(field());
    }
}
