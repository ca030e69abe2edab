package io.kq.broker.partition;

import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.log.PartitionLog;
import io.kq.log.layout.UnconfirmedStart;
import io.kq.metadata.image.TiersImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's {@link UnconfirmedStart} on its disk from before its first role until the
 * object store is known to have no later uploads than the metadata. The replica can therefore take
 * writes during an outage of the store, and a restore can still tell them from such uploads.
 *
 * <p>Runs on the registry's event loop, unless a method says otherwise.
 */
final class StartConfirmation {

    private static final Logger LOG = LoggerFactory.getLogger(StartConfirmation.class);

    private final TopicPartition name;
    private final PartitionTier tier;

    private boolean begun;

    /** Null if the topic had no uploads at the start, and once the start is confirmed. */
    private volatile @Nullable UnconfirmedStart start;

    private volatile boolean confirmed;

    /** Whether a write or deletion of the file is queued or running. */
    private volatile boolean busy;

    /** Whether the first attempt to write the file has yet to end. */
    private volatile boolean delaysRole;

    /** Whether the last attempt to write the file has failed. */
    private volatile boolean unsaved;

    StartConfirmation(TopicPartition name, PartitionTier tier) {
        this.name = name;
        this.tier = tier;
    }

    /**
     * Whether the replica may take a role. The first call records the start. If that fails, it is
     * repeated in the background, because only a leader can delete records to free a full disk.
     * Meanwhile {@link #isUnrecorded} stops a leader's writes.
     */
    boolean tryRecord(PartitionLog log, ReplicaIo io) {
        if (!begun) {
            begun = true;
            Optional<TierPointer> pointer = pointer();
            if (pointer.isPresent()) {
                start =
                        UnconfirmedStart.of(
                                pointer.get(), log.logEndOffset(), log.lastLeaderEpoch());
                delaysRole = true;
                run(io, () -> saveIn(log));
            }
        }
        return !delaysRole;
    }

    /** The store has responded, and has nothing after this node's pointer. */
    void confirm() {
        confirmed = true;
    }

    /** Deletes the file once the start is confirmed, and repeats what has failed. */
    void tick(PartitionLog log, ReplicaIo io) {
        UnconfirmedStart open = start;
        if (open == null || busy) {
            return;
        }
        if (isSettled(open)) {
            run(io, () -> deleteFrom(log));
        } else if (unsaved) {
            run(io, () -> saveIn(log));
        }
    }

    /**
     * Whether the file is needed but missing. After a crash, the next start would take the records
     * that were written meanwhile for older ones, and a restore would replace them. Any thread.
     */
    boolean isUnrecorded() {
        UnconfirmedStart open = start;
        return unsaved && open != null && !isSettled(open);
    }

    private boolean isSettled(UnconfirmedStart open) {
        return confirmed || pointer().filter(open::appliesTo).isEmpty();
    }

    /** Whether {@link #tick} can have anything to do. */
    boolean isOpen() {
        return start != null;
    }

    /**
     * Writes the file, also for a log that replaces the replica's. A file of an earlier process
     * stays while it applies. Blocks, so it may be called only within the replica's disk I/O.
     */
    void saveIn(PartitionLog log) {
        UnconfirmedStart open = start;
        try {
            if (open != null) {
                start = log.tiering().saveUnconfirmedStart(open);
            }
            unsaved = false;
        } catch (RejectedException e) {
            if (!unsaved) {
                LOG.warn("Failed to record the start partition={} reason={}", name, e.getMessage());
            }
            unsaved = true;
        } finally {
            delaysRole = false;
        }
    }

    private void deleteFrom(PartitionLog log) {
        try {
            log.tiering().deleteUnconfirmedStart();
            start = null;
        } catch (RejectedException e) {
            LOG.debug("Failed to confirm the start partition={}", name, e);
        }
    }

    private void run(ReplicaIo io, Runnable work) {
        busy = true;
        io.run(() -> {
            try {
                work.run();
            } finally {
                busy = false;
            }
        });
    }

    /** A partition gets its pointer from its first leader, which can be after its topic's. */
    private Optional<TierPointer> pointer() {
        TiersImage tiers = tier.image().get().tiers();
        return tiers.pointer(tier.id())
                .or(() ->
                        tiers.tierOf(tier.id().topicId())
                                .map(id -> TierPointer.initial(id.generation(), 0)));
    }
}
