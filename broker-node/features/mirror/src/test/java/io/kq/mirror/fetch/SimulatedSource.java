package io.kq.mirror.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.mirror.source.Fetched;
import io.kq.protocol.record.BatchBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A source's partition, with batches that Kafka's own classes write. */
public final class SimulatedSource {

    public static final long PRODUCER_ID = 7;

    private final List<BatchBytes> batches = new ArrayList<>();
    private long start;
    private long end;

    /** Appends one batch. An entry is {@code key=value}, or a key alone for a tombstone. */
    public SimulatedSource write(String... entries) {
        SimpleRecord[] records =
                Stream.of(entries)
                        .map(entry -> entry.split("=", -1))
                        .map(parts ->
                                new SimpleRecord(
                                        1,
                                        parts[0].getBytes(UTF_8),
                                        parts.length > 1 ? parts[1].getBytes(UTF_8) : null))
                        .toArray(SimpleRecord[]::new);
        batches.add(
                BatchBytes.of(
                        MemoryRecords.withTransactionalRecords(
                                        end,
                                        Compression.NONE,
                                        PRODUCER_ID,
                                        (short) 0,
                                        0,
                                        3,
                                        records)
                                .buffer()));
        end += entries.length;
        return this;
    }

    /** As compaction does, which leaves no placeholder in Kafka. */
    public SimulatedSource removeBatchAt(long baseOffset) {
        batches.removeIf(batch ->
                batch.header().baseOffset() == baseOffset && batch.header().nextOffset() < end);
        return this;
    }

    public SimulatedSource deleteBefore(long offset) {
        start = Math.max(start, offset);
        end = Math.max(end, start);
        batches.removeIf(batch -> batch.header().nextOffset() <= start);
        return this;
    }

    void loseLastBatch() {
        end = Math.max(start, batches.remove(batches.size() - 1).header().baseOffset());
    }

    public long start() {
        return start;
    }

    public long end() {
        return end;
    }

    List<BatchBytes> batches() {
        return batches;
    }

    public Fetched fetch(long offset, int batchesMax) {
        if (offset < start || offset > end) {
            return Fetched.failed("OFFSET_OUT_OF_RANGE");
        }
        List<BatchBytes> sent =
                batches.stream()
                        .filter(batch -> batch.header().nextOffset() > offset)
                        .limit(batchesMax)
                        .toList();
        ByteBuffer bytes = ByteBuffer.allocate(sent.stream().mapToInt(BatchBytes::sizeBytes).sum());
        sent.forEach(batch -> bytes.put(batch.toContiguous()));
        return new Fetched("", start, end, end, bytes.flip(), List.of());
    }
}
