package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when a partition's retention last changed, for a cluster in which DeleteRecords erases
 * records from the restore points. Nothing stores why a log's start has moved, so only such a
 * change tells a mistake from an erasure. An object hands the time to later leaders. One thread at
 * a time; blocking.
 */
final class RetentionChanges {
    private @Nullable RetentionPolicy retention;
    private long changedMillis = -1;

    /** What the store has; empty until it has been read. */
    private OptionalLong storedMillis = OptionalLong.empty();

    void observe(RetentionPolicy current, Moment now) {
        if (retention != null && !retention.equals(current)) {
            changedMillis = now.millis();
        }
        retention = current;
    }

    boolean isShared() {
        return storedMillis.equals(OptionalLong.of(changedMillis));
    }

    void share(ObjectStore store, TierKeys keys) throws ObjectStoreException {
        changedMillis = new StoredMaximum(store, keys, "retention").raiseTo(changedMillis);
        storedMillis = OptionalLong.of(changedMillis);
    }

    /** Whether it has changed since the first of these points. */
    boolean concern(List<PointPromise.Pin> pins) {
        return pins.stream().map(PointPromise.Pin::retention).distinct().count() > 1
                || pins.stream().anyMatch(pin -> pin.takenAtMillis() <= changedMillis);
    }
}
