package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.codec.FrameReader;
import io.kq.broker.kafka.connection.MemoryPool.Demand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Reads a connection's frames one at a time. A frame's memory follows the bytes that have arrived,
 * so declaring a size takes nothing from other clients. Event loop only.
 */
final class FrameIntake {

    private static final int GROWTH_FACTOR = 2;

    /** Taken at once while memory is plentiful: a default-sized Produce request is copied once. */
    private static final int GENEROUS_BYTES = 2 << 20;

    /** A client makes progress by a step, not by a byte, or it could hold its memory for days. */
    private static final int PROGRESS_STEPS = 16;

    private final FrameReader reader;
    private final RequestMemory.Account memory;
    private final Reservation reservation;
    private final Runnable progress;

    private boolean admitted;

    /** How much of the admitted frame may be read without a reservation. */
    private int uncountedBytes;

    private int progressSteps;
    private @Nullable ByteBuf ready;

    /** A complete frame. Its taker releases the bytes and the reservation. */
    record Frame(ByteBuf bytes, long reservedBytes) {}

    /**
     * An intake without bytes.
     *
     * @param progress told on {@code eventLoop} when memory is granted or a frame has advanced
     */
    FrameIntake(
            ByteBufAllocator allocator,
            RequestMemory.Account memory,
            Executor eventLoop,
            Runnable progress) {
        this.reader = new FrameReader(allocator);
        this.memory = memory;
        this.reservation = new Reservation(memory.frames(), eventLoop, progress);
        this.progress = progress;
    }

    void add(ByteBuf bytes) {
        reader.add(bytes);
    }

    /** The size that the next frame declares; null if unknown, or if it is already admitted. */
    @Nullable Integer nextSize() {
        if (admitted) {
            return null;
        }
        if (!reader.isInFrame() && reader.hasInput()) {
            progress.run();
        }
        return reader.readSize() ? reader.size() : null;
    }

    /**
     * Begins to read the frame of {@link #nextSize}, unless the connection has enough in progress.
     *
     * @param busy requests are in progress; their completion is the time to try again
     */
    void admit(boolean busy) {
        admitted = !busy || memory.mayPipeline();
        uncountedBytes = busy ? 0 : RequestMemory.UNCOUNTED_BYTES;
    }

    /** The admitted frame, once it is complete. It stays here until it is taken. */
    @Nullable ByteBuf peek() {
        if (waitsForBody() && reserveForInput()) {
            int stepBytes = Math.max(1, reader.size() / PROGRESS_STEPS);
            ready = reader.readBody(capacityBytes());
            int steps = reader.bodyBytes() / stepBytes;
            if (steps != progressSteps) {
                progressSteps = steps;
                progress.run();
            }
        }
        return ready;
    }

    private int capacityBytes() {
        return (int) Math.max(uncountedBytes, reservation.bytes());
    }

    private boolean reserveForInput() {
        long arrivedBytes = reader.arrivedBytes();
        if (arrivedBytes <= capacityBytes()) {
            return true;
        }
        long wanted =
                Math.max(GROWTH_FACTOR * arrivedBytes, memory.isPlentiful() ? GENEROUS_BYTES : 0);
        long reserved = reservation.bytes();
        return reservation.grow(
                new Demand(Math.min(wanted, reader.size()) - reserved, reader.size() - reserved));
    }

    /** Takes the frame that {@link #peek} returned. */
    Frame take(ByteBuf peeked) {
        Frame frame = new Frame(peeked, reservation.bytes());
        if (frame.reservedBytes() > 0) {
            reservation.handOver(frame.reservedBytes());
            memory.frames().unpin();
        }
        ready = null;
        admitted = false;
        return frame;
    }

    /** Whether reading on would only pile up bytes. */
    boolean hasBacklog() {
        return reader.hasInput();
    }

    long backlogBytes() {
        return reader.inputCapacityBytes();
    }

    boolean waitsForMemory() {
        return reservation.isWaiting();
    }

    boolean isInFrame() {
        return reader.isInFrame();
    }

    /** Whether an admitted frame lacks bytes, and not memory. */
    boolean waitsForBody() {
        return admitted && ready == null && !waitsForMemory();
    }

    /** Drops everything that has not been taken. */
    void clear() {
        reader.close();
        if (ready != null) {
            ready.release();
            ready = null;
        }
        reservation.clear();
        admitted = false;
    }
}
