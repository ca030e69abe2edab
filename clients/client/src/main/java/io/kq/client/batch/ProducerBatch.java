package io.kq.client.batch;

import io.kq.client.batch.memory.BufferBudget;
import io.kq.client.batch.memory.BuilderPool;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records of one partition that are sent together, from the first append to the answer. While open
 * it belongs to its queue and that queue's lock; once taken from the queue, to the client's loop.
 */
final class ProducerBatch {

    private static final int UNNUMBERED = -1;

    private final RecordBatchBuilder builder;
    private final long createdNanos;
    private final List<SendCallback> callbacks = new ArrayList<>();
    private long reservedBytes;
    private boolean hasDeliveryTime;

    private @Nullable ByteBuffer bytes;

    /** Whether {@link #bytes} carry the present number. */
    private boolean stamped;

    private List<Runnable> endListeners = List.of();
    private boolean ended;

    /** -1 unless the broker has reported a log append time. */
    private long appendTimeMillis = -1;

    private int attempts;

    /** Under which identity it is numbered; null: not yet, or without idempotence. */
    private @Nullable ProducerIdentity identity;

    /** Sequence of the first record, counted by {@link #identity}. */
    private int sequence = UNNUMBERED;

    private long ordinal;

    /** Whether an attempt is under way; its name is {@link #correlationId}. */
    private boolean sent;

    private long correlationId;

    /** Whether an attempt ended without a word: the batch may be in the log. */
    private boolean unresolved;

    /**
     * Whether a batch that was numbered before this one is known not to be in the log: then the
     * broker cannot have taken this one under its present number.
     */
    private boolean afterGap;

    ProducerBatch(RecordBatchBuilder builder, long createdNanos) {
        this.builder = builder;
        this.createdNanos = createdNanos;
    }

    // ---- open: under the queue's lock

    void append(
            long timestampMillis,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<BatchRecord.Header> headers,
            SendCallback callback,
            long reserved) {
        builder.append(timestampMillis, key, value, headers);
        callbacks.add(callback);
        reservedBytes += reserved;
        for (int i = 0; i < headers.size(); i++) {
            hasDeliveryTime |= headers.get(i).key().equals(DeliveryTime.HEADER);
        }
    }

    boolean hasDeliveryTime() {
        return hasDeliveryTime;
    }

    int sizeBytes() {
        return builder.sizeBytes();
    }

    int recordCount() {
        return builder.recordCount();
    }

    long createdNanos() {
        return createdNanos;
    }

    // ---- on its way: on the loop

    /** The batch's bytes under its present number. */
    ByteBuffer bytes(CompressionCodec codec, boolean transactional) {
        ByteBuffer built = bytes;
        ProducerIdentity writer = identity;
        if (built == null) {
            built =
                    writer == null
                            ? builder.build(codec)
                            : builder.build(codec, writer.producerId(), writer.epoch(), sequence);
            if (transactional) {
                RecordBatchBuilder.markTransactional(built);
            }
            bytes = built;
        } else if (!stamped && writer != null) {
            RecordBatchBuilder.stampProducer(built, writer.producerId(), writer.epoch(), sequence);
        }
        stamped = true;
        return built;
    }

    boolean isNumbered() {
        return identity != null;
    }

    /** Whether it is numbered under just this identity. */
    boolean isNumberedBy(@Nullable ProducerIdentity writer) {
        return writer != null && writer.equals(identity);
    }

    int sequence() {
        return sequence;
    }

    /**
     * Of the batch after it. Sequences wrap to 0 after the largest int, as the broker counts them.
     */
    int nextSequence() {
        int untilWrap = Integer.MAX_VALUE - sequence;
        return recordCount() <= untilWrap
                ? sequence + recordCount()
                : recordCount() - untilWrap - 1;
    }

    /** How many batches of the partition were numbered before this one. */
    long ordinal() {
        return ordinal;
    }

    void number(ProducerIdentity writer, int newSequence, long newOrdinal) {
        ordinal = newOrdinal;
        identity = writer;
        sequence = newSequence;
        stamped = false;
    }

    boolean isSent() {
        return sent;
    }

    long correlationId() {
        return correlationId;
    }

    void sending(long newCorrelationId) {
        sent = true;
        correlationId = newCorrelationId;
        attempts++;
    }

    /** The attempt is over; {@code definitelyNot}: the broker said that it did not take it. */
    void attemptEnded(boolean definitelyNot) {
        sent = false;
        unresolved |= !definitelyNot;
        if (afterGap) {
            unnumber();
        }
    }

    /** A batch before this one is not in the log. */
    void gapBefore() {
        afterGap = true;
        if (!sent) {
            unnumber();
        }
    }

    private void unnumber() {
        identity = null;
        sequence = UNNUMBERED;
        unresolved = false;
        afterGap = false;
    }

    /** Whether it may be in the log although no broker said so. */
    boolean maybeWritten() {
        return !afterGap && (sent || unresolved);
    }

    boolean isAfterGap() {
        return afterGap;
    }

    /** The same records in two batches; this one is left to whoever drops it. */
    List<ProducerBatch> halves() {
        int half = recordCount() / 2;
        return split(2, position -> position < half ? 0 : 1);
    }

    /**
     * The same in {@code count} batches, of which some may be empty. Each has to be ended.
     *
     * @param partOf which of them takes the record at a position
     */
    List<ProducerBatch> split(int count, IntUnaryOperator partOf) {
        ByteBuffer built = bytes;
        if (built == null) {
            throw new IllegalStateException("a batch is split after it was sent");
        }
        int[] left = {count};
        Runnable endAll =
                () -> {
                    if (--left[0] == 0) {
                        end();
                    }
                };
        List<ProducerBatch> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parts.add(new ProducerBatch(new RecordBatchBuilder(sizeBytes() / count), createdNanos));
            parts.get(i).onEnd(endAll);
        }
        RecordReader records = RecordReader.open(built, Integer.MAX_VALUE);
        long share = reservedBytes / recordCount();
        for (int i = 0; records.advance(); i++) {
            parts.get(partOf.applyAsInt(i))
                    .append(
                            records.timestampMillis(),
                            records.key(),
                            records.value(),
                            records.headers(),
                            callbacks.get(i),
                            i == 0 ? share + reservedBytes % recordCount() : share);
        }
        return parts;
    }

    /** The same under this batch's sequences, so that later batches keep theirs. */
    List<ProducerBatch> numberedHalves() {
        ProducerIdentity writer = Objects.requireNonNull(identity);
        List<ProducerBatch> halves = halves();
        halves.get(0).number(writer, sequence, ordinal);
        halves.get(1).number(writer, halves.get(0).nextSequence(), ordinal);
        return halves;
    }

    // ---- ended

    void onEnd(Runnable listener) {
        if (ended) {
            listener.run();
            return;
        }
        if (endListeners.isEmpty()) {
            endListeners = new ArrayList<>();
        }
        endListeners.add(listener);
    }

    void appendedAt(long millis) {
        appendTimeMillis = millis;
    }

    /** Tells all; the memory is free again. */
    void acknowledge(int partition, long baseOffset, BufferBudget budget, BuilderPool pool) {
        int count = recordCount();
        if (attempts == 1) {
            pool.give(builder);
        }
        budget.release(reservedBytes);
        for (int i = 0; i < count; i++) {
            callbacks
                    .get(i)
                    .onAcknowledged(
                            partition, baseOffset < 0 ? -1 : baseOffset + i, appendTimeMillis);
        }
        end();
    }

    void fail(RejectedException why, BufferBudget budget) {
        budget.release(reservedBytes);
        int count = recordCount();
        for (int i = 0; i < count; i++) {
            callbacks.get(i).onFailed(why);
        }
        end();
    }

    private void end() {
        ended = true;
        endListeners.forEach(Runnable::run);
        endListeners = List.of();
    }
}
