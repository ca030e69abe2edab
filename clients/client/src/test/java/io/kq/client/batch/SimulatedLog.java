package io.kq.client.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition's log with Kafka's rules of idempotence, written down as simply as possible: what the
 * producer is measured against. It is as careless as a broker may be: of a producer that it does
 * not know it takes any sequence.
 */
final class SimulatedLog {

    static final String INVALID = "invalid";

    private record Remembered(int firstSequence, int lastSequence, long baseOffset) {}

    private static final class Producer {
        private short epoch;
        private final Deque<Remembered> lastFive = new ArrayDeque<>();
    }

    /** What an append did. */
    record Outcome(long baseOffset, boolean duplicate) {}

    private final List<String> values = new ArrayList<>();
    private final Map<Long, Producer> producers = new HashMap<>();

    List<String> values() {
        return values;
    }

    /** Forgets all producers, as after a retention that removed their last batches. */
    void forgetProducers() {
        producers.clear();
    }

    /**
     * @throws RejectedException OUT_OF_ORDER_SEQUENCE, FENCED_PRODUCER_EPOCH, CORRUPT_BATCH
     */
    Outcome append(ByteBuffer batch) {
        List<BatchRecord> records = RecordReader.readAll(batch, 64 << 20);
        requireValid(records);
        RecordBatchHeader header = RecordBatchHeader.read(batch, batch.position());
        if (header.isIdempotent()) {
            Remembered again = check(header);
            if (again != null) {
                return new Outcome(again.baseOffset(), true);
            }
        }
        long baseOffset = values.size();
        for (BatchRecord record : records) {
            values.add(new String(Objects.requireNonNull(record.value()), UTF_8));
        }
        if (header.isIdempotent()) {
            remember(header, baseOffset);
        }
        return new Outcome(baseOffset, false);
    }

    /** For a batch whose sender no longer waits for the response. */
    void appendIfValid(ByteBuffer batch) {
        try {
            append(batch);
        } catch (RejectedException rejected) {
            // The log is unchanged.
        }
    }

    /** Rejects values that start with {@link #INVALID}, and lists them unless there are many. */
    private static void requireValid(List<BatchRecord> records) {
        List<String> invalid = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            if (new String(Objects.requireNonNull(records.get(i).value()), UTF_8)
                    .startsWith(INVALID)) {
                invalid.add(Integer.toString(i));
            }
        }
        if (!invalid.isEmpty()) {
            RejectedException error =
                    new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "record " + invalid.get(0) + " of the batch has no key");
            throw invalid.size() > 3
                    ? error
                    : error.with(BatchViolation.RECORD_INDEXES, String.join(",", invalid));
        }
    }

    private @Nullable Remembered check(RecordBatchHeader header) {
        Producer producer = producers.get(header.producerId());
        if (producer == null) {
            return null;
        }
        if (header.producerEpoch() < producer.epoch) {
            throw new RejectedException(ErrorCode.FENCED_PRODUCER_EPOCH, "old epoch");
        }
        if (header.producerEpoch() > producer.epoch && header.baseSequence() == 0) {
            producer.lastFive.clear();
            return null;
        }
        for (Remembered each : producer.lastFive) {
            if (each.firstSequence() == header.baseSequence()
                    && each.lastSequence() == header.lastSequence()) {
                return each;
            }
        }
        Remembered last = producer.lastFive.getLast();
        int expected = last.lastSequence() == Integer.MAX_VALUE ? 0 : last.lastSequence() + 1;
        if (header.baseSequence() != expected) {
            throw new RejectedException(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE,
                    "sequence " + header.baseSequence() + " after " + last.lastSequence());
        }
        return null;
    }

    private void remember(RecordBatchHeader header, long baseOffset) {
        Producer producer = producers.computeIfAbsent(header.producerId(), id -> new Producer());
        producer.epoch = header.producerEpoch();
        producer.lastFive.add(
                new Remembered(header.baseSequence(), header.lastSequence(), baseOffset));
        if (producer.lastFive.size() > 5) {
            producer.lastFive.removeFirst();
        }
    }
}
