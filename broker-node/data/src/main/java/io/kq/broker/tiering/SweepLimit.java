package io.kq.broker.tiering;

import io.kq.broker.tiering.PointPromise.Pin;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.Capability;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest pointer with which one partition may be swept. After such a sweep, every older
 * restore point has only what that pointer's manifest lists. So whatever it has dropped must have
 * expired by the retention at each point's cut, which it records as the {@link ExpiredEnd}. One
 * thread at a time; blocking.
 */
final class SweepLimit {
    private static final int OBJECTS_PER_STEP = 64;

    private final LedLog log;
    private final TierServices services;
    private @Nullable TierPointer approved;

    /** It stays until it is approved, so that a newer point cannot restart the wait. */
    private @Nullable TierPointer candidate;

    /** The candidate may drop the objects up to this key. */
    private String expiredKey = "";

    private @Nullable Moment refusedAt;

    SweepLimit(LedLog log, TierServices services) {
        this.log = log;
        this.services = services;
    }

    /**
     * Empty if nothing may be swept.
     *
     * @param keepsDeleted false: a limited retention promises nothing before the log start
     */
    Optional<TierPointer> advance(
            PointPins pins, TierPointer current, BooleanSupplier keepsDeleted, Moment now)
            throws ObjectStoreException {
        if (pins.keepsAll() || pins.promises().isEmpty()) {
            return Optional.empty();
        }
        approved = pins.oldest(log.id(), current).filter(this::isNew).orElse(approved);
        if (candidate == null || !isNew(candidate)) {
            candidate = pins.newest(log.id(), current).filter(this::isNew).orElse(null);
            expiredKey = "";
        }
        TierPointer next = candidate;
        if (next != null
                && (refusedAt == null
                        || now.isAtLeast(services.config().deleteDelay(), refusedAt))) {
            refusedAt = now;
            try {
                if (keepsPromises(next, pins, current, keepsDeleted.getAsBoolean(), now)) {
                    approved = next;
                    refusedAt = null;
                }
            } catch (ObjectStoreException | DamagedObjectException e) {
                StoredTier.rethrowUnlessDamage(e);
                // Nobody rebuilds an old manifest.
                candidate = null;
            }
        }
        return Optional.ofNullable(approved);
    }

    private boolean isNew(TierPointer pointer) {
        return approved == null || pointer.sequence() > approved.sequence();
    }

    private boolean keepsPromises(
            TierPointer next, PointPins pins, TierPointer current, boolean keepsDeleted, Moment now)
            throws ObjectStoreException {
        TierKeys keys = TierKeys.of(log.id(), current);
        long purgedEnd = pins.purgedEnd(keys);
        List<Pin> older = new ArrayList<>(pins.of(keys));
        older.removeIf(pin ->
                pin.range().sequence() >= next.sequence()
                        || pin.range().isEmpty()
                        || pin.range().endOffset() <= purgedEnd);
        if (older.isEmpty() || older.stream().anyMatch(Pin::isUnlimited)) {
            return older.isEmpty();
        }
        StoredTier stored = new StoredTier(services.store(), keys);
        Manifest manifest = stored.manifest(next);
        long start = manifest.startOffset();
        long firstSequence =
                manifest.objectAt(start, stored).map(first -> sequenceOf(first.name())).orElse(0L);
        // A rewrite has replaced all objects, and the new ones lack superseded records.
        if (older.stream()
                .map(Pin::range)
                .anyMatch(range -> range.endOffset() > start && range.sequence() < firstSequence)) {
            return false;
        }
        long laterBytes = current.sizeBytes() + log.bytesFrom(current.endOffset());
        older.removeIf(pin -> pin.range().startOffset() >= start);
        if (older.isEmpty()) {
            return true;
        }
        older.removeIf(pin -> pin.isDisplacedBy(laterBytes));
        if (keepsDeleted
                && !older.isEmpty()
                && !(haveExpired(keys, purgedEnd, start, older, now)
                        && haveListedExpired(stored, pins, start, older, now))) {
            return false;
        }
        if (services.image().get().cluster().supports(Capability.RECORDED_EXPIRY)) {
            new ExpiredEnd(services.store(), keys).raiseTo(start);
        }
        return true;
    }

    /**
     * Only a manifest tells of a lost object. If it were swept early, a restore would take the loss
     * for expiry. Like a restore, this uses each point's own manifest, or the next readable one.
     */
    private boolean haveListedExpired(
            StoredTier stored, PointPins points, long toOffset, List<Pin> pins, Moment now)
            throws ObjectStoreException {
        long fromOffset = points.purgedEnd(stored.keys());
        long goneEnd = Math.max(fromOffset, new ExpiredEnd(services.store(), stored.keys()).read());
        List<StoredObject> manifests = services.store().listAll(stored.keys().manifestPrefix());
        for (Pin pin : pins) {
            long readSequence = Long.MAX_VALUE;
            for (StoredObject manifest : manifests) {
                long sequence = sequenceOf(manifest.name());
                // A pin does not say which attempt of its sequence was committed.
                if (sequence < Math.max(1, pin.range().sequence()) || sequence > readSequence) {
                    continue;
                }
                try {
                    Manifest listed = stored.manifest(named(stored.keys(), manifest.name()));
                    if (listsNeeded(stored, listed, pin, fromOffset, toOffset, now)
                            || (recordsExpiry(pin, points)
                                    && hasLostUnexpired(pin, goneEnd, listed, now))) {
                        return false;
                    }
                    readSequence = sequence;
                } catch (ObjectStoreException | DamagedObjectException e) {
                    StoredTier.rethrowUnlessDamage(e);
                }
            }
        }
        return true;
    }

    private static TierPointer named(TierKeys keys, String manifest) {
        return new TierPointer(keys.generation(), sequenceOf(manifest), manifest, 0, 0, -1, 0);
    }

    private static boolean recordsExpiry(Pin pin, PointPins points) {
        return points.promises().stream()
                .anyMatch(point ->
                        point.takenAtMillis() == pin.takenAtMillis() && point.recordsExpiry());
    }

    /**
     * Records that no manifest lists any more, and no sweep or purge has removed, are lost. Their
     * age is too, so they count as being as young as the point.
     */
    private static boolean hasLostUnexpired(Pin pin, long goneEnd, Manifest oldest, Moment now) {
        long lostEnd = Math.min(oldest.startOffset(), pin.range().endOffset());
        return Math.max(goneEnd, pin.range().startOffset()) < lostEnd
                && !pin.hasExpired(lostEnd, pin.takenAtMillis(), now.millis());
    }

    private static boolean listsNeeded(
            StoredTier stored,
            Manifest manifest,
            Pin pin,
            long fromOffset,
            long toOffset,
            Moment now)
            throws ObjectStoreException {
        long offset = Math.max(fromOffset, manifest.startOffset());
        while (offset < Math.min(toOffset, manifest.endOffset())) {
            TierEntry entry = manifest.objectAt(offset, stored).orElseThrow();
            if (needs(pin, entry, offset, toOffset, now)) {
                return true;
            }
            offset = entry.endOffset();
        }
        return false;
    }

    /** It examines the objects themselves, because the manifests that listed them may be gone. */
    private boolean haveExpired(
            TierKeys keys, long fromOffset, long toOffset, List<Pin> pins, Moment now)
            throws ObjectStoreException {
        List<StoredObject> page =
                services.store().list(keys.logPrefix(), expiredKey, OBJECTS_PER_STEP);
        for (StoredObject object : page) {
            if (TierKeys.baseOffsetOf(object.name()).orElse(-1) >= toOffset) {
                return true;
            }
            Optional<TierEntry> entry =
                    FoundObject.read(services.store(), object).map(FoundObject::entry);
            if (entry.isPresent()
                    && pins.stream()
                            .anyMatch(pin -> needs(pin, entry.get(), fromOffset, toOffset, now))) {
                return false;
            }
            expiredKey = object.key();
        }
        if (page.size() < OBJECTS_PER_STEP) {
            return true;
        }
        // The next page needs no delay.
        refusedAt = null;
        return false;
    }

    private static boolean needs(
            Pin pin, TierEntry object, long fromOffset, long toOffset, Moment now) {
        long from = Math.max(Math.max(fromOffset, object.baseOffset()), pin.range().startOffset());
        long to = Math.min(Math.min(toOffset, object.endOffset()), pin.range().endOffset());
        return from < to
                && sequenceOf(object.name()) <= pin.range().sequence()
                && !pin.hasExpired(to, object.newestMillis(), now.millis());
    }

    private static long sequenceOf(String name) {
        return TierKeys.sequenceOf(name).orElse(0);
    }
}
