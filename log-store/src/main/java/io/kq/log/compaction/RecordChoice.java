package io.kq.log.compaction;

import io.kq.log.compaction.BatchVerdict.Empties;
import io.kq.log.compaction.BatchVerdict.Goes;
import io.kq.log.compaction.BatchVerdict.Shrinks;
import io.kq.log.compaction.BatchVerdict.Stays;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Which records of a log stay in one pass of compaction:
 *
 * <ul>
 *   <li>the last one of each key, and all that come after the range whose keys are known;
 *   <li>a tombstone until its delete horizon, which the first pass that meets it sets (KIP-534).
 *       Its batch then says that it lacks one, for replicas that have yet to copy it;
 *   <li>all that have no key: nothing can take their place.
 * </ul>
 *
 * A batch that a producer may repeat stays without its records, so that the repetition is known.
 * Single thread.
 */
public final class RecordChoice {

    /**
     * A batch with more than this when decompressed is not looked into: such a one is refused where
     * it would be appended to a compacted topic, and stays where it came before that.
     */
    public static final int PLAIN_BYTES_MAX = 64 << 20;

    private final KeyOffsets keys;
    private final long fromOffset;
    private final long toOffset;
    private final LongPredicate remembered;
    private final long nowMillis;
    private final long deleteRetentionMillis;
    private final boolean keepsTombstones;
    private final KeyDigest digest = new KeyDigest();

    /** The earliest delete horizon of the tombstones that stayed so far. */
    private long tombstonesDueMillis = Long.MAX_VALUE;

    /**
     * For one pass.
     *
     * @param keys last offsets of the keys of the records before {@code toOffset}
     * @param fromOffset earlier passes have covered the records before it
     * @param toOffset records from here on stay as they are; it can be inside a batch
     * @param remembered by the base offset of a batch: whether its producer may repeat it
     * @param nowMillis wall clock
     * @param deleteRetentionMillis for how long a tombstone stays that is met for the first time
     * @param keepsTombstones see {@link CompactionPolicy#hasReplicaBehind}
     */
    public RecordChoice(
            KeyOffsets keys,
            long fromOffset,
            long toOffset,
            LongPredicate remembered,
            long nowMillis,
            long deleteRetentionMillis,
            boolean keepsTombstones) {
        this.keys = keys;
        this.fromOffset = fromOffset;
        this.toOffset = toOffset;
        this.remembered = remembered;
        this.nowMillis = nowMillis;
        this.deleteRetentionMillis = deleteRetentionMillis;
        this.keepsTombstones = keepsTombstones;
    }

    /** Whether all of the batch stays, whatever is in it. */
    boolean isBeyondRange(RecordBatchHeader header) {
        return header.baseOffset() >= toOffset;
    }

    /** Judges a marker of whose transaction no batch is left. It expires as a tombstone does. */
    BatchVerdict judgeMarker(RecordBatchHeader header) {
        if (remembered.test(header.baseOffset())) {
            return new Stays();
        }
        OptionalLong horizon = header.deleteHorizonMillis();
        if (horizon.isPresent() && nowMillis >= horizon.getAsLong()) {
            return new Goes(header.recordCount(), /* lacksTombstone= */ false);
        }
        tombstonesDueMillis =
                Math.min(tombstonesDueMillis, horizon.orElseGet(this::horizonFromNow));
        BitSet all = new BitSet();
        all.set(0, header.recordCount());
        return horizon.isPresent()
                ? new Stays()
                : new Shrinks(all, OptionalLong.of(horizonFromNow()), 0);
    }

    /**
     * Judges a batch.
     *
     * @param records of it, before the first one; stands behind the last one after
     * @throws io.kq.protocol.RejectedException CORRUPT_BATCH if they cannot be read
     */
    public BatchVerdict judge(RecordReader records) {
        RecordBatchHeader header = records.header();
        OptionalLong horizon = header.deleteHorizonMillis();
        // One horizon covers all tombstones of a batch, so it waits until all their keys are known.
        boolean whole = header.nextOffset() <= toOffset;
        BitSet retained = new BitSet();
        int count = 0;
        boolean hasTombstone = false;
        boolean expires = tombstonesExpire(header);
        boolean expired = false;
        for (; records.advance(); count++) {
            if (isSuperseded(records)) {
                continue;
            }
            boolean tombstone = records.hasKey() && !records.hasValue();
            if (tombstone && expires) {
                expired = true;
            } else {
                retained.set(count);
                hasTombstone |= whole && tombstone;
            }
        }
        int removed = count - retained.cardinality();
        if (retained.isEmpty()) {
            return withoutRecords(header, removed, expired || header.lacksTombstone());
        }
        if (expired) {
            return new Shrinks(
                    retained,
                    OptionalLong.of(RecordBatchHeader.REMOVED_TOMBSTONE_HORIZON),
                    removed);
        }
        OptionalLong set =
                hasTombstone && horizon.isEmpty()
                        ? OptionalLong.of(horizonFromNow())
                        : OptionalLong.empty();
        if (hasTombstone) {
            tombstonesDueMillis =
                    Math.min(tombstonesDueMillis, horizon.orElseGet(this::horizonFromNow));
        }
        return removed == 0 && set.isEmpty() ? new Stays() : new Shrinks(retained, set, removed);
    }

    /** When the first tombstone that stayed expires; {@link Long#MAX_VALUE} if none stayed. */
    public long tombstonesDueMillis() {
        return tombstonesDueMillis;
    }

    private boolean isSuperseded(RecordReader record) {
        if (!record.hasKey()) {
            return false;
        }
        digest.of(record);
        return keys.lastOffset(digest) > record.offset();
    }

    /**
     * A batch can arrive with another replica's horizon. Its keys' values must go in an earlier
     * pass, or a replica that starts to copy during this one could get them without the tombstones.
     */
    private boolean tombstonesExpire(RecordBatchHeader header) {
        return !keepsTombstones
                && header.nextOffset() <= fromOffset
                && nowMillis >= header.deleteHorizonMillis().orElse(Long.MAX_VALUE);
    }

    private long horizonFromNow() {
        long horizon = nowMillis + deleteRetentionMillis;
        return horizon < nowMillis ? Long.MAX_VALUE : horizon;
    }

    BatchVerdict withoutRecords(RecordBatchHeader header, int removed, boolean lacksTombstone) {
        if (!header.isIdempotent() || !remembered.test(header.baseOffset())) {
            return new Goes(removed, lacksTombstone);
        }
        return header.recordCount() == 0 ? new Stays() : new Empties(removed, lacksTombstone);
    }
}
