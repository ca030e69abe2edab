package io.kq.mirror.fetch;

import io.kq.protocol.record.BatchBytes;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records of one partition from overtaking their schemas. A batch passes if this cluster
 * has its schema ids, so a registry's outage stops only the records with new schemas.
 *
 * <p>Other bytes can look like an id. But a producer registers a schema before it uses it, so a
 * complete poll of the registry clears all offsets that the source had before the poll began. Those
 * pass unread, which also keeps a backlog from being decompressed.
 *
 * <p>Any key, value or header may hold an id in another format, so a batch that has one without
 * Confluent's waits for such a poll too. It passes without one only in an outage: a record that is
 * never copied is worse than one whose schema comes late.
 *
 * <p>It has no clock, thread or connection. One thread at a time.
 */
public final class SchemaGate {

    /** Longer than an ordinary poll of a healthy registry. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    /** Several polls of a healthy registry. */
    private static final Duration OUTAGE_AFTER = Duration.ofSeconds(5);

    private final int plainBytesMax;
    private long clearedEnd;

    /** What the next complete poll clears. */
    private @Nullable SourceEnd pending;

    private @Nullable Blocked blocked;

    /** Since when batches that only may name a schema have waited for a complete poll. */
    private OptionalLong unpolledNanos = OptionalLong.empty();

    /** Of the last response, if the next ones will probably have to wait as well. */
    private @Nullable Sizes withheld;

    private record SourceEnd(long offset, long seenNanos) {}

    /** The id is one of {@link SchemaIds#firstMissing}. */
    private record Blocked(long offset, int id, long sinceNanos) {}

    private record Sizes(double bytesPerOffset, int batchBytesMax) {
        static Sizes of(List<BatchBytes> batches) {
            IntSummaryStatistics bytes =
                    batches.stream().mapToInt(BatchBytes::sizeBytes).summaryStatistics();
            long offsets =
                    batches.get(batches.size() - 1).header().nextOffset()
                            - batches.get(0).header().baseOffset();
            return new Sizes((double) bytes.getSum() / offsets, bytes.getMax());
        }
    }

    /** A batch that is larger when decompressed waits for a poll. */
    public SchemaGate(int plainBytesMax) {
        this.plainBytesMax = plainBytesMax;
    }

    /** The source may have replaced offsets that were cleared. */
    void reset() {
        clearedEnd = 0;
        pending = null;
        blocked = null;
        unpolledNanos = OptionalLong.empty();
        withheld = null;
    }

    /** Whether a fetch could get further than the last one. */
    public boolean tryOpen(CopiedSchemas schemas, long nowNanos) {
        if (pending != null && schemas.covers(pending.seenNanos())) {
            clearedEnd = pending.offset();
            pending = null;
            unpolledNanos = OptionalLong.empty();
        }
        if (blocked != null
                && (!schemas.required()
                        || blocked.offset() < clearedEnd
                        || (blocked.id() == SchemaIds.POSSIBLE
                                ? isOutage(nowNanos)
                                : schemas.ids().test(blocked.id())))) {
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
            withheld = null;
            return batches;
        }
        if (pending == null) {
            pending = new SourceEnd(sourceEnd, nowNanos);
        }
        SchemaIds ids = new SchemaIds(schemas.ids(), plainBytesMax);
        for (int i = 0; i < batches.size(); i++) {
            BatchBytes batch = batches.get(i);
            long offset = batch.header().baseOffset();
            boolean isNew = batch.header().nextOffset() > logEnd && offset < sourceEnd;
            if (!isNew || offset < clearedEnd) {
                continue;
            }
            OptionalInt missing = ids.firstMissing(batch);
            boolean possible = missing.equals(OptionalInt.of(SchemaIds.POSSIBLE));
            if (missing.isPresent() && !(possible && isOutage(nowNanos))) {
                blocked = new Blocked(offset, missing.getAsInt(), nowNanos);
                pending = new SourceEnd(sourceEnd, nowNanos);
                if (possible && unpolledNanos.isEmpty()) {
                    unpolledNanos = OptionalLong.of(nowNanos);
                }
                withheld = missing.getAsInt() > 0 ? null : Sizes.of(batches);
                return batches.subList(0, i);
            }
            withheld = null;
        }
        return batches;
    }

    /** Whether a batch that only may name a schema has waited for as long as a poll can take. */
    private boolean isOutage(long nowNanos) {
        return unpolledNanos.isPresent()
                && nowNanos - unpolledNanos.getAsLong() >= OUTAGE_AFTER.toNanos();
    }

    /**
     * About as many bytes as the cleared offsets take, and one more batch. The rest of a response
     * would be dropped and fetched again, which doubles the traffic if every batch waits.
     */
    int fetchBytesMax(long offset) {
        if (withheld == null) {
            return Integer.MAX_VALUE;
        }
        double clearedBytes = Math.max(0, clearedEnd - offset) * withheld.bytesPerOffset();
        return (int) (clearedBytes + withheld.batchBytesMax());
    }

    /** Empty unless a poll is needed; below 1 if it is not known for which id. */
    public OptionalInt awaitedId() {
        if (blocked != null) {
            return OptionalInt.of(blocked.id());
        }
        return unpolledNanos.isEmpty() ? OptionalInt.empty() : OptionalInt.of(SchemaIds.POSSIBLE);
    }

    /** For the operator, once a wait has become long. */
    Optional<String> obstacle(long nowNanos) {
        if (blocked == null || nowNanos - blocked.sinceNanos() < REPORTED_AFTER.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(
                "The records from offset "
                        + blocked.offset()
                        + (blocked.id() < 1
                                ? " wait for the source's schemas."
                                : " wait for schema id " + blocked.id() + ".")
                        + " Check the source's registry. To copy them without schemas, repeat your"
                        + " 'kq mirror create' command with '--replace --skip schemas' added.");
    }
}
