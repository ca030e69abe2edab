package io.kq.broker.backup;

import io.kq.broker.tiering.StoreLock;
import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@link OwnerHeartbeat} while this node is the active controller. One thread, apart
 * from backups, which can wait for long; blocking.
 */
public final class HeartbeatWriter {

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatWriter.class);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration PROBE_INTERVAL = Duration.ofMinutes(10);

    private final Supplier<Optional<MetadataImage>> controlled;
    private final OwnerHeartbeat heartbeat;
    private final Clock clock;
    private long dueNanos;
    private long probeDueNanos;
    private volatile boolean locked;

    /** The store of {@code heartbeat} must reject the writes of a cluster that is not its owner. */
    public HeartbeatWriter(
            Supplier<Optional<MetadataImage>> controlled, OwnerHeartbeat heartbeat, Clock clock) {
        this.controlled = controlled;
        this.heartbeat = heartbeat;
        this.clock = clock;
        this.dueNanos = clock.nanoTime();
        this.probeDueNanos = dueNanos + PROBE_INTERVAL.toNanos();
    }

    /**
     * Whether this node is the active controller, and has found a {@link StoreLock}. Any thread.
     */
    public boolean isLocked() {
        return locked && controlled.get().isPresent();
    }

    /** Writes one if it is due. */
    public void step() {
        Optional<MetadataImage> image =
                controlled
                        .get()
                        .filter(now -> now.cluster().supports(Capability.CLUSTER_HEARTBEAT))
                        .filter(now -> now.tiers().claim().isPresent());
        long nowNanos = clock.nanoTime();
        if (image.isEmpty() || nowNanos - dueNanos < 0) {
            return;
        }
        try {
            boolean written = write(image.get());
            if (!written || locked || nowNanos - probeDueNanos >= 0) {
                probe(image.get());
                probeDueNanos = nowNanos + PROBE_INTERVAL.toNanos();
            }
            dueNanos = nowNanos + (written ? OwnerHeartbeat.INTERVAL : RETRY).toNanos();
        } catch (ObjectStoreException e) {
            // Health already reports a failing store, and one with another owner.
            LOG.debug("Failed to write the heartbeat reason={}", e.getMessage());
            dueNanos = nowNanos + RETRY.toNanos();
        }
    }

    private boolean write(MetadataImage image) throws ObjectStoreException {
        try {
            heartbeat.write(image.cluster().id(), clock.epochMillis());
            return true;
        } catch (ObjectStoreException e) {
            if (!StoreLock.isRefusal(e)) {
                throw e;
            }
            return false;
        }
    }

    /** A lock can be added at any time after the cluster has claimed the store. */
    private void probe(MetadataImage image) throws ObjectStoreException {
        StoreLock lock = new StoreLock(heartbeat.store());
        locked = lock.probe();
        if (image.cluster().supports(Capability.OBJECT_LOCK_MARK)) {
            lock.setMarked(locked);
        }
    }
}
