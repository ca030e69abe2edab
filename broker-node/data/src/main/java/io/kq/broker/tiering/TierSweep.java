package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the objects of one partition that no manifest needs. If a committed manifest does not
 * reference a name whose sequence is at most its own, no later manifest can. So a sweep is safe
 * with any committed pointer, however old, and on a deposed leader too. The delay is only for
 * readers. One thread at a time.
 */
final class TierSweep {

    /** A put that timed out can still take effect at any time. */
    static final Duration FULL_INTERVAL = Duration.ofHours(6);

    /** Uploads get their turn in between. */
    private static final int DELETIONS_PER_STEP = 64;

    /** Beyond it, a listing finds the names again. */
    private static final int REMEMBERED_COMMITS_MAX = 64;

    private final TierServices services;
    private final int leaderEpoch;

    /** What this leader's commits have made unnecessary, by their sequence. */
    private final NavigableMap<Long, List<String>> superseded = new TreeMap<>();

    /** The sweep that waits for its delay or is in progress. */
    private @Nullable Pass pass;

    private long sweptSequence;

    /** Whether the first sweep after the next commit must list all objects too. */
    private boolean unjudged;

    /**
     * Whether the next sequence may have an uncommitted manifest. A listing must remove it before
     * its objects go, or the restore of an earlier point would take them for lost.
     */
    private boolean attemptMayBeLeft = true;

    /** When the last sweep of all objects was begun; null: one is needed. */
    private @Nullable Moment lastFull;

    /** The sequence that has to be committed before some orphans can be deleted. */
    private long orphanedSequence;

    /**
     * Whether rewrites replace objects anywhere in the log, and deleted keys must leave the store.
     */
    private boolean compacted;

    /**
     * One sweep. The manifests come first.
     *
     * @param full false: only the objects before the log start are listed
     */
    private record Pass(
            TierPointer pointer, Moment since, boolean full, boolean inLog, String afterKey) {

        Pass at(boolean log, String key) {
            return new Pass(pointer, since, full, log, key);
        }
    }

    TierSweep(TierServices services, int leaderEpoch) {
        this.services = services;
        this.leaderEpoch = leaderEpoch;
    }

    /** Saves the listing after the commit of a sequence. */
    void expectSuperseded(long sequence, List<String> names) {
        boolean mustList = attemptMayBeLeft && services.image().get().brokerConfigs().backsUp();
        if (!mustList
                && superseded.size() < REMEMBERED_COMMITS_MAX
                && names.size() <= DELETIONS_PER_STEP) {
            superseded.put(sequence, names);
        }
        attemptMayBeLeft = false;
    }

    void setCompacted(boolean value) {
        compacted = value;
    }

    /** An attempt has failed, and may have left objects anywhere. */
    void expectOrphans() {
        attemptMayBeLeft = true;
        lastFull = null;
    }

    /** Asks for a commit of this sequence, which already has an uncommitted manifest. */
    void supersede(long sequence) {
        orphanedSequence = Math.max(orphanedSequence, sequence);
    }

    /** Whether orphans wait for the next commit. */
    boolean needsCommit(TierPointer current) {
        return orphanedSequence > current.sequence();
    }

    /** Whether {@link #step} has work. Begins the delay of a sweep if one is needed. */
    boolean isDue(TierPointer current, Moment now) {
        boolean full = lastFull == null || now.isAtLeast(FULL_INTERVAL, lastFull);
        if (pass == null && (full || current.sequence() > sweptSequence)) {
            // An attempt on the next sequence may be left, which only a later sweep can judge.
            boolean again = current.sequence() > sweptSequence && unjudged;
            unjudged = full || (unjudged && !again);
            pass = new Pass(current, now, full || again, false, "");
            lastFull = full ? now : lastFull;
        }
        return pass != null && now.isAtLeast(services.config().deleteDelay(), pass.since());
    }

    /** Sweeps one page of a list. After a failure the next sweep starts over. Blocking. */
    void step(StoredTier stored, TierPointer current) throws ObjectStoreException {
        Pass running = Objects.requireNonNull(pass);
        pass = null;
        try {
            pass =
                    needsListing(running)
                            ? sweep(running, stored, current)
                            : deleteSuperseded(running, stored, current);
        } catch (ObjectStoreException | DamagedObjectException e) {
            expectOrphans();
            throw e;
        }
        if (pass == null) {
            sweptSequence = running.pointer().sequence();
            superseded.headMap(sweptSequence, true).clear();
        }
    }

    private boolean needsListing(Pass at) {
        long last = at.pointer().sequence();
        return at.full()
                || superseded.subMap(sweptSequence, false, last, true).size()
                        < last - sweptSequence;
    }

    /** Returns where to go on; null at the end. */
    private @Nullable Pass deleteSuperseded(Pass at, StoredTier stored, TierPointer current)
            throws ObjectStoreException {
        int deleted = 0;
        while (sweptSequence < at.pointer().sequence()) {
            if (deleted >= DELETIONS_PER_STEP) {
                return at;
            }
            for (String name : Objects.requireNonNull(superseded.get(sweptSequence + 1))) {
                stored.delete(name, current);
                deleted++;
            }
            sweptSequence++;
        }
        return null;
    }

    /** Returns where to go on; null at the end. */
    private @Nullable Pass sweep(Pass at, StoredTier stored, TierPointer current)
            throws ObjectStoreException {
        // Not from the cache, so that the loss of a manifest or page is noticed.
        StoredTier uncached = new StoredTier(services.store(), stored.keys());
        if (at.pointer().sequence() < current.sequence()
                && uncached.reasonToRebuild(at.pointer(), /* deep= */ false).isPresent()) {
            // Nobody rebuilds an old manifest. The sweep with a later one makes up for this.
            unjudged = true;
            return null;
        }
        Manifest manifest = uncached.manifest(at.pointer());
        String prefix = at.inLog() ? stored.keys().logPrefix() : stored.keys().manifestPrefix();
        List<StoredObject> page =
                services.store().list(prefix, at.afterKey(), ObjectStore.PAGE_MAX);
        int deleted = 0;
        for (StoredObject object : page) {
            String name = object.key().substring(prefix.length());
            if (!at.full()
                    && !compacted
                    && TierKeys.baseOffsetOf(name).orElse(-1) > manifest.startOffset()) {
                return null;
            }
            long sequence = TierKeys.sequenceOf(name).orElse(Long.MAX_VALUE);
            if (sequence == current.sequence() + 1) {
                orphanedSequence = sequence;
                expectOrphans();
            } else if (sequence <= manifest.sequence()
                    && !name.equals(at.pointer().manifest())
                    && !manifest.references(name, uncached)
                    && (current.isEmpty() || !stored.manifest(current).references(name, stored))
                    && !mayBeOnlyCopy(object, manifest, uncached)) {
                stored.delete(name, current);
                if (++deleted == DELETIONS_PER_STEP) {
                    return at.at(at.inLog(), object.key());
                }
            }
        }
        if (page.size() == ObjectStore.PAGE_MAX) {
            return at.at(at.inLog(), page.get(page.size() - 1).key());
        }
        return at.inLog() ? null : at.at(true, "");
    }

    /**
     * Whether an unlisted object may have retained records that no other has: the object listed in
     * its place is lost, or it is from before a restore, which may have gone on without it.
     */
    private boolean mayBeOnlyCopy(StoredObject object, Manifest manifest, StoredTier stored)
            throws ObjectStoreException {
        if (!TierKeys.hasRecords(object.name())) {
            return false;
        }
        long base = TierKeys.baseOffsetOf(object.name()).orElseThrow();
        long start = manifest.startOffset();
        Optional<TierEntry> listed = manifest.objectAt(Math.max(base, start), stored);
        if (listed.filter(TierEntry::isHole).isPresent()
                || (!compacted
                        && RestoredCluster.wasRestoredBetween(
                                TierKeys.leaderEpochOf(object.name()), leaderEpoch))) {
            return base >= start
                    || FoundObject.read(services.store(), object)
                            .filter(found -> found.entry().endOffset() > start)
                            .isPresent();
        }
        return listed.isPresent()
                && listed.get().baseOffset() <= base
                && !stored.isIntact(listed.get());
    }
}
