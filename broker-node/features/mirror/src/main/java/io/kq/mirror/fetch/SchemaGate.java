package io.kq.mirror.fetch;

import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBytes;
import io.kq.protocol.record.RecordReader;
import io.kq.schema.WireFormat;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records of one partition from overtaking their schemas. A batch passes if this cluster
 * has its schema ids, so a registry's outage delays only the records with new schemas.
 *
 * <p>Other bytes can look like an id. But a producer registers a schema before it uses it, so a
 * complete poll of the registry clears all offsets that the source had before the poll began. Those
 * pass unread, which also keeps a backlog from being decompressed.
 *
 * <p>It has no clock, thread or connection. One thread at a time.
 */
public final class SchemaGate {

    /** Longer than an ordinary poll of a healthy registry. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    private final int plainBytesMax;
    private long clearedEnd;

    /** What the next complete poll clears. */
    private @Nullable SourceEnd pending;

    private @Nullable Blocked blocked;

    private record SourceEnd(long offset, long seenNanos) {}

    /** The id is {@link WireFormat#NO_ID} for a batch that cannot be read. */
    private record Blocked(long offset, int id, long sinceNanos) {}

    /** A batch that is larger when decompressed waits for a poll. */
    public SchemaGate(int plainBytesMax) {
        this.plainBytesMax = plainBytesMax;
    }

    /** The source may have replaced offsets that were cleared. */
    void reset() {
        clearedEnd = 0;
        pending = null;
        blocked = null;
    }

    /** Whether a fetch could get further than the last one. */
    public boolean tryOpen(CopiedSchemas schemas) {
        if (pending != null && schemas.covers(pending.seenNanos())) {
            clearedEnd = pending.offset();
            pending = null;
        }
        if (blocked != null
                && (!schemas.required()
                        || blocked.offset() < clearedEnd
                        || schemas.ids().test(blocked.id()))) {
            blocked = null;
        }
        return blocked == null;
    }

    /** The first batches of a response, up to one that must wait. */
    public List<BatchBytes> admit(
            List<BatchBytes> batches,
            long logEnd,
            long sourceEnd,
            CopiedSchemas schemas,
            long nowNanos) {
        if (!schemas.required()) {
            return batches;
        }
        if (pending == null) {
            pending = new SourceEnd(sourceEnd, nowNanos);
        }
        for (int i = 0; i < batches.size(); i++) {
            BatchBytes batch = batches.get(i);
            long offset = batch.header().baseOffset();
            boolean isNew = batch.header().nextOffset() > logEnd && offset < sourceEnd;
            OptionalInt missing =
                    isNew && offset >= clearedEnd
                            ? firstMissingId(batch, schemas.ids())
                            : OptionalInt.empty();
            if (missing.isPresent()) {
                blocked = new Blocked(offset, missing.getAsInt(), nowNanos);
                pending = new SourceEnd(sourceEnd, nowNanos);
                return batches.subList(0, i);
            }
        }
        return batches;
    }

    private OptionalInt firstMissingId(BatchBytes batch, IntPredicate known) {
        if (batch.header().isControl() || batch.header().recordCount() == 0) {
            return OptionalInt.empty();
        }
        try {
            RecordReader records = RecordReader.open(batch.toContiguous(), plainBytesMax);
            while (records.advance()) {
                RecordBytes record = records.bytes();
                OptionalInt key = missingId(record.key(), known);
                OptionalInt missing = key.isPresent() ? key : missingId(record.value(), known);
                if (missing.isPresent()) {
                    return missing;
                }
            }
            return OptionalInt.empty();
        } catch (RejectedException unreadable) {
            return OptionalInt.of(WireFormat.NO_ID);
        }
    }

    private static OptionalInt missingId(@Nullable ByteBuffer field, IntPredicate known) {
        int id = field == null ? WireFormat.NO_ID : WireFormat.schemaId(field, 0, field.limit());
        // Ids start at 1. A small number, as LongSerializer writes it, reads as 0.
        return id > 0 && !known.test(id) ? OptionalInt.of(id) : OptionalInt.empty();
    }

    /** Empty unless a batch waits; {@link WireFormat#NO_ID} if that cannot be read. */
    public OptionalInt awaitedId() {
        return blocked == null ? OptionalInt.empty() : OptionalInt.of(blocked.id());
    }

    /** For the operator, once a wait has become long. */
    Optional<String> obstacle(long nowNanos) {
        if (blocked == null || nowNanos - blocked.sinceNanos() < REPORTED_AFTER.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(
                "The records from offset "
                        + blocked.offset()
                        + (blocked.id() == WireFormat.NO_ID
                                ? " wait for the source's schemas."
                                : " wait for schema id " + blocked.id() + ".")
                        + " Check the source's registry. To copy them without schemas, repeat your"
                        + " 'kq mirror create' command with '--replace --skip schemas' added.");
    }
}
