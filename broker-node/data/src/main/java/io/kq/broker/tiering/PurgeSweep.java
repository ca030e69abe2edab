package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.Capability;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes one partition's objects that have {@linkplain RecordPurge purged} records, whichever
 * restore points list them. One that also has later records is {@linkplain ObjectTrim trimmed}
 * first. A pass takes such an object out of the current manifest, waits for readers, and then lists
 * the objects. One thread at a time; blocking.
 */
final class PurgeSweep {
    private static final Logger LOG = LoggerFactory.getLogger(PurgeSweep.class);
    private static final int OBJECTS_PER_STEP = 64;

    private final TierServices services;
    private long endOffset;

    /** Whether every node and restore finds a trimmed copy. If not, shared objects stay. */
    private boolean trims;

    /** Whether the pass has yet to find the current manifest in order. */
    private boolean checksManifest;

    /** The manifest must reach this sequence, so that an uncommitted upload can be deleted. */
    private long orphanedSequence;

    private String afterKey = "";

    /** When the delay began; null: nothing is left before {@link #endOffset}. */
    private @Nullable Moment since;

    private boolean delayed;

    /** Found by this pass, which must therefore be repeated. */
    private Optional<String> unerased = Optional.empty();

    private volatile Optional<String> problem = Optional.empty();

    PurgeSweep(TierServices services) {
        this.services = services;
    }

    /** Names purged records that cannot be erased. Any thread. */
    Optional<String> problem() {
        return problem;
    }

    /**
     * The committed manifest, or the pointer of a deleted topic, must start at {@code purgedEnd} or
     * later.
     */
    boolean isDue(long purgedEnd, Moment now) {
        boolean mayTrim = services.image().get().cluster().supports(Capability.OBJECT_TRIMMING);
        if ((since == null || problem.isPresent())
                && purgedEnd > 0
                && (purgedEnd != endOffset || mayTrim != trims)) {
            endOffset = purgedEnd;
            trims = mayTrim;
            beginPass(now);
            delayed = !trims;
        }
        return since != null && (!delayed || now.isAtLeast(services.config().deleteDelay(), since));
    }

    private void beginPass(Moment now) {
        checksManifest = trims;
        afterKey = "";
        unerased = Optional.empty();
        since = now;
    }

    /** Returns a manifest that the caller must commit in place of the current one. */
    Optional<Manifest> step(StoredTier stored, TierPointer current, String topic, Moment now)
            throws IOException {
        Invariant.checkOrder(
                endOffset,
                current.startOffset(),
                "purged end <= tier start",
                stored.keys().partition());
        // After a failure the delay begins again, so that uploads get their turn.
        since = now;
        delayed = true;
        if (checksManifest) {
            Optional<Manifest> next = nextManifest(stored, current, topic);
            checksManifest = next.isPresent();
            delayed = next.isEmpty();
            return next;
        }
        if (sweepPage(stored, current)) {
            delayed = false;
        } else if (unerased.isPresent() || orphanedSequence > current.sequence()) {
            beginPass(now);
        } else {
            problem = Optional.empty();
            since = null;
        }
        return Optional.empty();
    }

    private Optional<Manifest> nextManifest(StoredTier stored, TierPointer current, String topic)
            throws IOException {
        Optional<Manifest> trimmed =
                current.isEmpty() ? Optional.empty() : withTrimmedStart(stored, current);
        if (trimmed.isEmpty()
                && (orphanedSequence > current.sequence() || listsDropped(stored, current))) {
            return Optional.of(
                    current.isEmpty()
                            ? Manifest.none(stored.keys(), topic)
                            : stored.manifest(current));
        }
        return trimmed;
    }

    private Optional<Manifest> withTrimmedStart(StoredTier stored, TierPointer current)
            throws IOException {
        long start = current.startOffset();
        Manifest listed = stored.manifest(current);
        if (listed.objectAt(start, stored).orElseThrow().baseOffset() >= endOffset) {
            return Optional.empty();
        }
        Manifest resolved = new ObjectTrim(stored).resolve(listed, start);
        TierEntry first = resolved.objectAt(start, stored).orElseThrow();
        if (first.baseOffset() >= endOffset) {
            return Optional.of(resolved.unnumbered());
        }
        Optional<TierEntry> copy = stored.isIntact(first) ? trim(stored, first) : Optional.empty();
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        ManifestDraft draft = new ManifestDraft(resolved);
        draft.replaceFirst(copy.get(), stored);
        return Optional.of(draft.unpaged().unnumbered());
    }

    /** A restore from an older pointer begins at the manifest's start, and needs those objects. */
    private boolean listsDropped(StoredTier stored, TierPointer current)
            throws ObjectStoreException {
        if (stored.reasonToRebuild(current, /* deep= */ false).isPresent()) {
            return false;
        }
        Manifest listed = stored.manifest(current);
        return listed.startOffset() < current.startOffset()
                && listed.entries().stream().anyMatch(entry -> entry.baseOffset() < endOffset);
    }

    /** Returns whether there are more. */
    private boolean sweepPage(StoredTier stored, TierPointer current) throws IOException {
        // Of the objects that begin before the pointer's start, readers need only this one.
        Optional<String> needed =
                current.isEmpty()
                        ? Optional.empty()
                        : stored.manifest(current)
                                .objectAt(current.startOffset(), stored)
                                .map(TierEntry::name);
        List<StoredObject> page =
                services
                        .store()
                        .list(stored.keys().logPrefix(), afterKey, OBJECTS_PER_STEP)
                        .stream()
                        .takeWhile(object ->
                                TierKeys.baseOffsetOf(object.name()).orElse(-1) < endOffset)
                        .toList();
        for (StoredObject object : page) {
            if (TierKeys.hasRecords(object.name())) {
                erase(stored, object, current, needed);
            }
            afterKey = object.key();
        }
        return page.size() == OBJECTS_PER_STEP;
    }

    private void erase(
            StoredTier stored, StoredObject object, TierPointer current, Optional<String> needed)
            throws IOException {
        String name = object.name();
        long sequence = TierKeys.sequenceOf(name).orElseThrow();
        if (sequence > current.sequence()) {
            if (trims && sequence == current.sequence() + 1) {
                orphanedSequence = sequence;
            }
        } else if (needed.equals(Optional.of(name))) {
            if (trims) {
                report(object.key(), "it could not be trimmed");
            }
        } else {
            Optional<TierEntry> shared =
                    FoundObject.read(services.store(), object)
                            .map(FoundObject::entry)
                            .filter(entry -> entry.endOffset() > endOffset);
            if (shared.isEmpty() || (trims && isReplaced(stored, shared.get(), needed))) {
                services.store().delete(object.key());
            }
        }
    }

    private boolean isReplaced(StoredTier stored, TierEntry object, Optional<String> needed)
            throws IOException {
        return needed.equals(Optional.of(TierKeys.trimmedName(object.name(), endOffset)))
                || trim(stored, object).isPresent();
    }

    /** Empty if the object is damaged, which must not keep the pass from the others. */
    private Optional<TierEntry> trim(StoredTier stored, TierEntry object) throws IOException {
        try {
            return Optional.of(new ObjectTrim(stored).write(object, endOffset));
        } catch (ObjectStoreException | DamagedObjectException e) {
            StoredTier.rethrowUnlessDamage(e);
            report(stored.keys().of(object), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void report(String key, String reason) {
        if (unerased.isEmpty()) {
            LOG.warn("Failed to erase purged records key={} reason={}", key, reason);
            unerased = Optional.of("purged records stay in " + key + ", because " + reason);
            problem = unerased;
        }
    }
}
