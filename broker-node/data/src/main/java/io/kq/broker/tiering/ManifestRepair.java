package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the manifest of a led partition, and rebuilds one that is lost. One thread at a time;
 * blocking.
 */
final class ManifestRepair {

    private static final Logger LOG = LoggerFactory.getLogger(ManifestRepair.class);

    /** Between two checks for damage that persists. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    /** Other partitions get their turn in between. */
    private static final int OBJECTS_PER_STEP = 256;

    private volatile boolean suspected;
    private @Nullable Moment checkedAt;
    private @Nullable ManifestRebuild rebuild;

    /** Asks for a check of the manifest and all its pages. Any thread. */
    void suspect() {
        suspected = true;
    }

    boolean isCheckDue(Moment now) {
        return suspected
                && rebuild == null
                && (checkedAt == null || now.isAtLeast(CHECK_INTERVAL, checkedAt));
    }

    /** Begins a rebuild if the store needs one. {@code stored} must have nothing cached. */
    void check(StoredTier stored, String topic, TierPointer pointer, Moment now)
            throws ObjectStoreException {
        boolean deep = suspected;
        Optional<String> reason =
                pointer.isEmpty() ? Optional.empty() : stored.reasonToRebuild(pointer, deep);
        rebuild = null;
        if (reason.isPresent()) {
            LOG.warn(
                    "Rebuilding the manifest from its objects topic={} partition={} reason={}",
                    topic,
                    stored.keys().partition().partition(),
                    reason.get());
            rebuild = ManifestRebuild.of(stored.store(), stored.keys(), topic, pointer);
        }
        if (deep) {
            suspected = false;
            checkedAt = now;
        }
    }

    boolean isRebuilding() {
        return rebuild != null;
    }

    /** Continues the rebuild. Once that is done, it returns the result until {@link #end}. */
    Optional<Manifest> advance(TierKeys.Attempt attempt, int pageEntries, Moment now)
            throws ObjectStoreException {
        ManifestRebuild running = Objects.requireNonNull(rebuild);
        running.storePages(attempt, pageEntries);
        return running.advance(OBJECTS_PER_STEP)
                ? Optional.of(running.result(now.millis()))
                : Optional.empty();
    }

    void end() {
        rebuild = null;
    }
}
