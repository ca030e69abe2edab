package io.kq.mirror.verify;

import static java.util.Objects.requireNonNull;

import io.kq.mirror.fetch.BatchCopies;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * Finds the first difference between a source log and its mirrored copy. In a compacted topic, the
 * two sides may have removed different records. There, a record may be missing on one side if a
 * later record with the same key replaces it.
 */
final class LogComparison {

    private final RecordStream.Reader sourceLog;
    private final RecordStream.Reader copyLog;
    private final Rules rules;
    private final LongConsumer progress;

    /** The keys whose newest record so far is on only one side, by the digest of the key. */
    private final Map<UUID, Unmatched> unmatched = new HashMap<>();

    /**
     * The keys whose newest record is a tombstone that only one side has. That is a difference only
     * if the other side ends with a value for the key.
     */
    private final Map<UUID, Unmatched> tombstones = new HashMap<>();

    /**
     * The number of passes over the logs. If the unmatched keys exceed the limit, they are divided
     * by hash among several passes.
     */
    private int passCount = 1;

    private int pass;
    private long firstDeletedHere = Long.MAX_VALUE;
    private long lastDeletedHere = -1;

    /**
     * The parameters of a comparison.
     *
     * @param endOffset the end of the compared range, which both logs have reached
     * @param ownStart whether the copy has its own retention, and may therefore start later than
     *     the source
     * @param keysMax the most unmatched keys and tombstones that one pass keeps in memory
     */
    record Rules(long endOffset, boolean compacted, boolean ownStart, int keysMax) {}

    private record Unmatched(long offset, boolean onSource) {
        String describe() {
            return "offset " + offset + (onSource ? " is missing here" : " is not on the source");
        }
    }

    LogComparison(
            RecordStream.Reader source,
            RecordStream.Reader copy,
            Rules rules,
            LongConsumer progress) {
        this.sourceLog = source;
        this.copyLog = copy;
        this.rules = rules;
        this.progress = progress;
    }

    Optional<String> firstDifference() {
        while (pass < passCount) {
            unmatched.clear();
            tombstones.clear();
            Optional<String> difference = runPass();
            if (isFull()) {
                passCount *= 4;
                pass = 0;
            } else if (difference.isPresent()) {
                return difference;
            } else {
                pass++;
            }
        }
        return Optional.empty();
    }

    private boolean isFull() {
        return unmatched.size() + tombstones.size() > rules.keysMax();
    }

    private Optional<String> runPass() {
        RecordStream source = new RecordStream(sourceLog, 0);
        RecordStream copy = new RecordStream(copyLog, source.startOffset());
        while (!isFull()) {
            if (unmatched.isEmpty() && skipIdenticalBatch(source, copy)) {
                continue;
            }
            long offset = Math.min(source.offset(), copy.offset());
            // Read past the end offset while records are unmatched, because the record that
            // replaced one may have been written after the end offset was chosen.
            if (offset >= rules.endOffset()
                    && (unmatched.isEmpty() || (source.hasEnded() && copy.hasEnded()))) {
                break;
            }
            Optional<String> difference = step(source, copy, offset);
            if (difference.isPresent()) {
                return difference;
            }
            progress.accept(offset);
        }
        if (isFull()) {
            return Optional.empty();
        }
        return unmatched.values().stream()
                .filter(one -> one.offset() >= source.startOffset())
                .min(Comparator.comparingLong(Unmatched::offset))
                .map(one -> one.describe() + ", and has the last value of its key")
                .or(() -> lostTombstone(copyLog, true))
                .or(() -> lostTombstone(sourceLog, false));
    }

    /**
     * Finds a key that one side has deleted with a tombstone while the other side still has a
     * value. It reads that other side again, because the first read does not keep the keys of
     * matching records.
     *
     * @param onSource whether to check the source's tombstones, and not the copy's
     */
    private Optional<String> lostTombstone(RecordStream.Reader lacking, boolean onSource) {
        if (tombstones.values().stream().noneMatch(one -> one.onSource() == onSource)) {
            return Optional.empty();
        }
        Set<Unmatched> lost = new HashSet<>();
        RecordStream side = new RecordStream(lacking, 0);
        while (!side.hasEnded() && (side.offset() < rules.endOffset() || !lost.isEmpty())) {
            Unmatched tombstone = keyOf(side).map(tombstones::get).orElse(null);
            if (tombstone != null
                    && tombstone.onSource() == onSource
                    && side.offset() >= side.startOffset()) {
                if (side.record().hasValue() && side.offset() < tombstone.offset()) {
                    lost.add(tombstone);
                } else {
                    lost.remove(tombstone);
                }
            }
            progress.accept(rules.endOffset());
            side.skipRecord();
        }
        return lost.stream()
                .min(Comparator.comparingLong(Unmatched::offset))
                .map(one -> one.describe() + ", and deletes its key");
    }

    private boolean skipIdenticalBatch(RecordStream source, RecordStream copy) {
        BatchBytes batch = source.unopenedBatch().orElse(null);
        if (batch == null
                || batch.header().baseOffset() >= rules.endOffset()
                || batch.header().baseOffset() < copy.startOffset()
                || copy.unopenedBatch()
                        .filter(other -> BatchCopies.areIdentical(batch, other))
                        .isEmpty()
                || source.hasOtherOutcome(copy)) {
            return false;
        }
        progress.accept(batch.header().lastOffset());
        source.skipBatch();
        copy.skipBatch();
        return true;
    }

    private Optional<String> step(RecordStream source, RecordStream copy, long offset) {
        boolean onSource = source.offset() == offset;
        boolean onCopy = copy.offset() == offset;
        boolean compared =
                offset < rules.endOffset()
                        && offset >= source.startOffset()
                        && (offset >= copy.startOffset() || !rules.ownStart());
        if (!compared && onSource && offset < copy.startOffset()) {
            noteDeletedHere(source);
        }
        if (compared && offset < copy.startOffset()) {
            // Read the source's log start offset again: the copy may have applied a deletion that
            // the source's last response did not show yet.
            compared = offset >= sourceLog.read(offset).fetched().startOffset();
        }
        boolean matched = onSource && onCopy && offset >= copy.startOffset();
        if (compared && matched) {
            Optional<String> part =
                    source.hasOtherOutcome(copy)
                            ? Optional.of("transaction's outcome")
                            : BatchCopies.differingPart(source.record(), copy.record());
            if (part.isPresent()) {
                return Optional.of("offset " + offset + " differs in its " + part.get());
            }
        }
        Optional<Unmatched> alone =
                compared && !matched
                        ? Optional.of(new Unmatched(offset, onSource))
                        : Optional.empty();
        if (rules.compacted()) {
            track(onSource ? source : copy, alone);
        } else if (alone.isPresent()) {
            return alone.map(Unmatched::describe);
        }
        if (onSource) {
            source.skipRecord();
        }
        if (onCopy) {
            copy.skipRecord();
        }
        return Optional.empty();
    }

    private void noteDeletedHere(RecordStream source) {
        long offset = source.offset();
        if (offset >= source.startOffset()
                && offset < rules.endOffset()
                && !source.record().isControl()) {
            firstDeletedHere = Math.min(firstDeletedHere, offset);
            lastDeletedHere = Math.max(lastDeletedHere, offset);
        }
    }

    /**
     * Describes the offsets that the source still has but the copy's own retention has deleted, or
     * returns empty if there are none. Call it after {@link #firstDifference}.
     */
    Optional<String> deletedHere() {
        if (lastDeletedHere < 0) {
            return Optional.empty();
        }
        // The source may have deleted them too since they were read.
        long first =
                Math.max(firstDeletedHere, sourceLog.read(lastDeletedHere).fetched().startOffset());
        return first > lastDeletedHere
                ? Optional.empty()
                : Optional.of("the offsets " + first + " to " + lastDeletedHere);
    }

    private void track(RecordStream side, Optional<Unmatched> alone) {
        UUID key = keyOf(side).orElse(null);
        if (key == null || Math.floorMod(key.hashCode(), passCount) != pass) {
            return;
        }
        tombstones.remove(key);
        if (alone.isEmpty()) {
            unmatched.remove(key);
        } else if (side.record().hasValue()) {
            unmatched.put(key, alone.get());
        } else if (!unmatched.containsKey(key)
                || unmatched.get(key).onSource() == alone.get().onSource()) {
            unmatched.remove(key);
            tombstones.put(key, alone.get());
        }
    }

    /**
     * Returns the digest of the current record's key. It is empty for control records, aborted
     * records and records without a key, which replace no other record in compaction.
     */
    private static Optional<UUID> keyOf(RecordStream side) {
        RecordReader record = side.record();
        return record.isControl() || side.isAborted() || !record.hasKey()
                ? Optional.empty()
                : Optional.of(UUID.nameUUIDFromBytes(requireNonNull(record.key())));
    }
}
