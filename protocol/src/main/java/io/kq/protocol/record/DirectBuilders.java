package io.kq.protocol.record;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bounded number of builders whose batches lie outside the heap, from where a socket takes them
 * without a copy (ADR 38). Memory is taken when it is first needed, and kept. Any thread.
 *
 * <p>Who cannot tell whether a batch is still being read does not give its builder back. It counts
 * until the collector has found its memory unused; then another one is made.
 */
public final class DirectBuilders {

    private final int batchBytesMax;
    private final IntFunction<ByteBuffer> allocator;
    private long countMax;

    /** The one that came back last goes first: a processor's cache may still have its memory. */
    private final ArrayDeque<RecordBatchBuilder> free = new ArrayDeque<>();

    private final Set<Reference<ByteBuffer>> made = new HashSet<>();
    private final ReferenceQueue<ByteBuffer> collected = new ReferenceQueue<>();

    /**
     * @param batchBytesMax what each builder has room for, header included
     * @param bytesMax of all builders together
     */
    public DirectBuilders(int batchBytesMax, long bytesMax) {
        this(batchBytesMax, bytesMax, ByteBuffer::allocateDirect);
    }

    DirectBuilders(int batchBytesMax, long bytesMax, IntFunction<ByteBuffer> allocator) {
        this.allocator = allocator;
        this.batchBytesMax = batchBytesMax;
        this.countMax = bytesMax / batchBytesMax;
    }

    /** What each builder has room for, header included. */
    public int batchBytesMax() {
        return batchBytesMax;
    }

    /**
     * An empty builder, which does not compress; null if all are in use, or the JVM has no memory
     * for one more.
     */
    public synchronized @Nullable RecordBatchBuilder take() {
        RecordBatchBuilder again = free.poll();
        if (again != null) {
            return again;
        }
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            made.remove(gone);
        }
        if (made.size() >= countMax) {
            return null;
        }
        ByteBuffer memory;
        try {
            memory = allocator.apply(batchBytesMax);
        } catch (OutOfMemoryError e) {
            // The application has taken the rest. Each try would collect, and wait half a second.
            countMax = made.size();
            return null;
        }
        made.add(new WeakReference<>(memory, collected));
        return new RecordBatchBuilder(memory);
    }

    /** Takes back one from {@link #take}, whose batch nobody reads any more. */
    public synchronized void give(RecordBatchBuilder builder) {
        builder.clear();
        free.push(builder);
    }
}
