package io.kq.protocol.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What gRPC writes a large message into. gRPC copies a message's bytes out of arrays; whoever
 * writes one can put bytes behind those that were copied, which then go to the socket from where
 * they are. One thread at a time.
 */
public final class MessageBuffer extends CompositeByteBuf {

    private static final int LARGE_BYTES = 16 * 1024;

    /** Taken for fields around the bytes that are not copied. */
    private static final int FIELDS_BYTES = 256;

    /** The one that this thread has written to since it last asked. */
    private static final ThreadLocal<@Nullable MessageBuffer> LAST = new ThreadLocal<>();

    private final int expectedBytes;
    private byte @Nullable [] lastSource;
    private int lastSourceEnd;

    MessageBuffer(ByteBufAllocator alloc, int expectedBytes) {
        super(alloc, true, Integer.MAX_VALUE);
        this.expectedBytes = expectedBytes;
    }

    /** Whether a message of this size is written into one: copying less costs no more. */
    public static boolean isFor(int sizeBytes) {
        return sizeBytes >= LARGE_BYTES;
    }

    /**
     * Writes the first {@code count} of {@code bytes} to a stream of gRPC's.
     *
     * @return where they came to; null if they went elsewhere: to a compressor, a small message,
     *     another transport. Valid until the stream is written to again
     */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable MessageBuffer write(OutputStream message, byte[] bytes, int count)
            throws IOException {
        LAST.remove();
        message.write(bytes, 0, count);
        MessageBuffer buffer = LAST.get();
        LAST.remove();
        boolean here =
                buffer != null && buffer.lastSource == bytes && buffer.lastSourceEnd == count;
        return here ? buffer : null;
    }

    /**
     * Puts {@code bytes} behind what is here, without a copy.
     *
     * @param bytes the remaining ones, outside the heap; they must stay as they are until the
     *     release
     * @param release run once, on any thread, as soon as nobody reads the bytes any more
     */
    public void append(ByteBuffer bytes, Runnable release) {
        addComponent(true, new LentMemory(alloc(), bytes, release));
    }

    /** gRPC begins another buffer when there is no room; memory for it is taken when needed. */
    @Override
    public int writableBytes() {
        return Math.max(0, expectedBytes - writerIndex());
    }

    @Override
    public CompositeByteBuf writeBytes(byte[] source, int index, int length) {
        int end = writerIndex() + length;
        if (end > capacity()) {
            capacity(length < FIELDS_BYTES ? end + FIELDS_BYTES : Math.max(end, expectedBytes));
        }
        super.writeBytes(source, index, length);
        lastSource = source;
        lastSourceEnd = index + length;
        LAST.set(this);
        return this;
    }

    /**
     * Netty, too, puts the next message behind this one: room that was not used may not lie
     * between.
     */
    @Override
    public CompositeByteBuf addComponent(boolean increaseWriterIndex, ByteBuf next) {
        capacity(writerIndex());
        return super.addComponent(increaseWriterIndex, next);
    }

    @Override
    public CompositeByteBuf addFlattenedComponents(boolean increaseWriterIndex, ByteBuf next) {
        capacity(writerIndex());
        return super.addFlattenedComponents(increaseWriterIndex, next);
    }
}
