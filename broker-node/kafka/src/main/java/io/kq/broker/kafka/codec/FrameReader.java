package io.kq.broker.kafka.codec;

import io.kq.runtime.Invariant;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's bytes into length-prefixed frames. The caller reads the size first, so that
 * it can check it, and decides how much is allocated for the body.
 */
public final class FrameReader implements AutoCloseable {

    /** A frame is not copied out of its read buffer if it fills at least this fraction of it. */
    private static final int SHARED_BUFFER_FRACTION = 8;

    private final ByteBufAllocator allocator;

    /** Bytes that belong to no frame yet. Invariant: each buffer is readable. */
    private final ArrayDeque<ByteBuf> input = new ArrayDeque<>();

    private int size;

    /** How many bytes of the length prefix are in {@code size}. */
    private int prefixBytes;

    /** The part of the current frame's body that has arrived. */
    private @Nullable ByteBuf body;

    public FrameReader(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /** Takes ownership of bytes that were read. */
    public void add(ByteBuf bytes) {
        if (bytes.isReadable()) {
            input.add(bytes);
        } else {
            bytes.release();
        }
    }

    /** Whether the next frame's size is known. Reads its prefix as far as possible. */
    public boolean readSize() {
        while (prefixBytes < Integer.BYTES && !input.isEmpty()) {
            size = (size << Byte.SIZE) | input.element().readUnsignedByte();
            prefixBytes++;
            releaseConsumed();
        }
        return prefixBytes == Integer.BYTES;
    }

    /** The size that the client declared, which may be negative. After {@link #readSize}. */
    public int size() {
        return size;
    }

    /**
     * The frame without its prefix, in one piece, which the caller releases. After {@link
     * #readSize}.
     *
     * @param capacityBytes what the body may occupy, at least {@link #arrivedBytes}
     * @return null until all of it has arrived
     */
    public @Nullable ByteBuf readBody(int capacityBytes) {
        Invariant.check(prefixBytes == Integer.BYTES && size >= 0, "the frame has no valid size");
        ByteBuf frame = body == null && canShare() ? share() : copy(Math.min(size, capacityBytes));
        if (frame != null) {
            body = null;
            size = 0;
            prefixBytes = 0;
        }
        return frame;
    }

    private boolean canShare() {
        ByteBuf first = input.peek();
        return first != null
                && first.readableBytes() >= size
                && first.nioBufferCount() == 1
                && size >= first.capacity() / SHARED_BUFFER_FRACTION;
    }

    private ByteBuf share() {
        ByteBuf frame = input.element().readRetainedSlice(size);
        releaseConsumed();
        return frame;
    }

    private @Nullable ByteBuf copy(int capacityBytes) {
        if (body == null) {
            body = allocator.directBuffer(capacityBytes, size);
        } else if (body.capacity() < capacityBytes) {
            body.capacity(capacityBytes);
        }
        while (body.isWritable() && !input.isEmpty()) {
            ByteBuf first = input.element();
            body.writeBytes(first, Math.min(first.readableBytes(), body.writableBytes()));
            releaseConsumed();
        }
        return body.writerIndex() == size ? body : null;
    }

    private void releaseConsumed() {
        if (!input.element().isReadable()) {
            input.remove().release();
        }
    }

    /** Whether part of a frame has been read. */
    public boolean isInFrame() {
        return prefixBytes > 0;
    }

    /** How much of the current frame's body has been read. */
    public int bodyBytes() {
        return body == null ? 0 : body.writerIndex();
    }

    /** How much of the current frame's body has been read or is waiting to be. */
    public int arrivedBytes() {
        long bytes = bodyBytes();
        for (ByteBuf waiting : input) {
            bytes += waiting.readableBytes();
            if (bytes >= size) {
                return size;
            }
        }
        return (int) bytes;
    }

    /** Whether there are bytes that belong to no frame yet. */
    public boolean hasInput() {
        return !input.isEmpty();
    }

    /** The memory that those bytes occupy. */
    public long inputCapacityBytes() {
        return input.stream().mapToLong(ByteBuf::capacity).sum();
    }

    /** Drops all bytes. */
    @Override
    public void close() {
        input.forEach(ByteBuf::release);
        input.clear();
        if (body != null) {
            body.release();
            body = null;
        }
        size = 0;
        prefixBytes = 0;
    }
}
