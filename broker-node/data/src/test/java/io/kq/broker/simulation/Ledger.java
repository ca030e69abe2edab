package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.simulation.Violation;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The records of one topic that any client has seen. No two sightings may disagree. */
final class Ledger {

    final Topic topic;

    private final NavigableMap<Long, Long> idsByOffset = new TreeMap<>();
    private final Map<Long, Long> offsetsById = new HashMap<>();

    /** The log start offset must lie between these two. */
    long deletionConfirmed;

    long deletionRequested;

    Ledger(Topic topic) {
        this.topic = topic;
    }

    /** A value starts with the record's unique id. */
    static long id(BatchRecord record) {
        return ByteBuffer.wrap(requireNonNull(record.value())).getLong();
    }

    /** Closes the slice. */
    static ByteBuffer bytes(LogSlice slice) {
        try (slice) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, bytes);
            return bytes.clear();
        } catch (IOException e) {
            throw new RejectedException(ErrorCode.STORAGE_FAULT, e.toString());
        }
    }

    /** Closes the slice. */
    static List<BatchRecord> records(LogSlice slice) {
        ByteBuffer batches = bytes(slice);
        List<BatchRecord> records = new ArrayList<>();
        while (batches.hasRemaining()) {
            RecordReader reader = RecordReader.openNext(batches, 1 << 20);
            while (reader.advance()) {
                records.add(reader.record());
            }
        }
        return records;
    }

    void saw(long offset, long id) {
        long knownId = idsByOffset.computeIfAbsent(offset, absent -> id);
        Violation.check(
                knownId == id,
                "lost record",
                () -> topic + " has " + id + " at offset " + offset + ", which had " + knownId);
        long knownOffset = offsetsById.computeIfAbsent(id, absent -> offset);
        Violation.check(
                knownOffset == offset,
                "duplicate record",
                () -> topic + " has " + id + " at offsets " + knownOffset + " and " + offset);
    }

    long end() {
        return idsByOffset.isEmpty() ? 0 : idsByOffset.lastKey() + 1;
    }

    Map<Long, Long> idsByOffset() {
        return idsByOffset;
    }
}
