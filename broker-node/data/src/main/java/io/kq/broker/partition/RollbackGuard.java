package io.kq.broker.partition;

import io.kq.broker.partition.files.SeenMetadata;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.HistoryPoint.Verdict;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the cluster metadata is older than this node's logs, for example after the voters'
 * disks were restored from a snapshot, and stops the node. Acting on such metadata would delete the
 * topics that it does not know, restore revoked access, and elect leaders in epochs that the logs
 * have already passed.
 *
 * <p>A log that the metadata does not assign to this node may be deleted only if the quorum's
 * history includes a state that did assign it, because a later record must then have removed it.
 *
 * <p>Runs on the registry's event loop, except for {@link #close}.
 */
final class RollbackGuard {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);

    private final int nodeId;
    private final DiskHistory disks;
    private final Executor background;

    /** The metadata positions that earlier processes saved in the data directories. */
    private final List<SeenMetadata> savedPositions;

    /** Replicas that a state in the quorum's history assigned to this node. */
    private final Set<TopicIdPartition> accountedFor = new HashSet<>();

    /** The quorum has recorded the controlled shutdown that closed the directories. */
    private boolean shutdownRecorded;

    /** The quorum lacks the registration under which the directories were closed. */
    private boolean registrationLost;

    private boolean admitted;
    private boolean refused;

    /** The batch sequence of the last save that was started; 0 if that has failed. */
    private volatile long saving;

    private volatile boolean saveInProgress;

    /** The newest position that was read or written. Guarded by this. */
    private SeenMetadata saved;

    /** Set after the final save, so that no later one overwrites it. Guarded by this. */
    private boolean finalSaveDone;

    /** Blocking: reads the directories. */
    RollbackGuard(int nodeId, DiskHistory disks, Executor background) {
        this.nodeId = nodeId;
        this.disks = disks;
        this.background = background;
        this.savedPositions = disks.read();
        this.saved =
                savedPositions.stream()
                        .max(Comparator.comparingLong(SeenMetadata::sequence))
                        .orElse(new SeenMetadata(0, Optional.empty(), Set.of(), Map.of(), false));
    }

    boolean hasRefused() {
        return refused;
    }

    /** Whether the registry may act on this change. */
    boolean accepts(MetadataDelta delta) {
        if (!admitted) {
            observeRegistration(delta.after());
        } else if (!refused && isDifferentHistory(delta)) {
            refuse(lostBatchMessage(delta.before().cluster().lastBatchSequence()));
        }
        return !refused;
    }

    /**
     * Compares the broker epoch of the last clean shutdown with this node's registration in the
     * image. Below {@code metadata.version} 10 no controller terms are saved, so this is the only
     * evidence of a rollback.
     */
    private void observeRegistration(MetadataImage image) {
        Optional<BrokerImage> self = image.broker(nodeId);
        if (self.isEmpty()
                || disks.cleanBrokerEpoch().isEmpty()
                || savedPositions.stream().anyMatch(seen -> seen.term().isPresent())) {
            return;
        }
        long clean = disks.cleanBrokerEpoch().getAsLong();
        long known = self.get().brokerEpoch();
        shutdownRecorded |= known == clean && self.get().shuttingDown();
        // A broker epoch is the sequence of the batch that registered it.
        registrationLost |= known < clean && image.cluster().lastBatchSequence() >= clean;
    }

    /**
     * Whether the new image belongs to a different history than the previous one. That happens if
     * the voters were restored while this node was running, and have since written past its
     * position.
     */
    private static boolean isDifferentHistory(MetadataDelta delta) {
        SeenMetadata before = SeenMetadata.of(delta.before(), Set.of());
        // Without controller terms, the evidence is a restarted voter whose new registration is in
        // a batch that this node had already passed.
        return before.in(delta.after().cluster()) == Verdict.LOST
                || delta.changedBrokers().stream()
                        .anyMatch(id -> registeredInSeenBatch(id, delta, before.sequence()));
    }

    private static boolean registeredInSeenBatch(int brokerId, MetadataDelta delta, long sequence) {
        Optional<BrokerImage> was = delta.before().broker(brokerId);
        Optional<BrokerImage> now = delta.after().broker(brokerId);
        return was.isPresent()
                && now.isPresent()
                && now.get().brokerEpoch() <= sequence
                && !now.get().incarnationId().equals(was.get().incarnationId());
    }

    /**
     * Whether replicas may take roles and be deleted from now on.
     *
     * @param image the first that shows this process as registered
     */
    boolean admits(MetadataImage image, Map<TopicIdPartition, HostedPartition> hosted) {
        Optional<String> lost = evidenceOfLoss(image);
        if (lost.isPresent() && !disks.allowsRollback()) {
            refuse(lost.get());
        }
        if (lost.isPresent()) {
            checkHolds(image);
        }
        hosted.values().forEach(here -> here.log().ifPresent(log -> checkEpoch(log, image)));
        if (refused) {
            return false;
        }
        if (lost.isPresent()) {
            LOG.warn(
                    "METADATA_ROLLED_BACK: starting because metadata.allow.rollback=true, although"
                            + " {}. Remove the setting after this start",
                    lost.get());
            shutdownRecorded = false;
        } else {
            savedPositions.stream()
                    .filter(seen -> seen.in(image.cluster()) == Verdict.INCLUDED)
                    .forEach(seen -> accountedFor.addAll(seen.replicas()));
        }
        admitted = true;
        disks.onAdmitted();
        return true;
    }

    private Optional<String> evidenceOfLoss(MetadataImage image) {
        long registration = image.broker(nodeId).orElseThrow().brokerEpoch();
        for (SeenMetadata seen : savedPositions) {
            Verdict verdict = seen.in(image.cluster());
            if (verdict == Verdict.LOST || registration <= seen.sequence()) {
                return Optional.of(lostBatchMessage(seen.sequence()));
            }
            // Each refused start adds batches to the quorum's log, so a high sequence no longer
            // proves that the saved position is included.
            if (verdict == Verdict.UNKNOWN && seen.refused()) {
                return Optional.of(
                        "an earlier start found that (if the newer metadata is back since, start"
                                + " once with metadata.allow.rollback=true)");
            }
        }
        long clean = disks.cleanBrokerEpoch().orElse(-1);
        boolean withoutTerms = savedPositions.stream().allMatch(seen -> seen.term().isEmpty());
        return registrationLost || (withoutTerms && registration <= clean)
                ? Optional.of(lostBatchMessage(clean))
                : Optional.empty();
    }

    /**
     * Refuses if a log that was just opened is ahead of the image. There is no override: its leader
     * would reject every write, and a follower would truncate acknowledged records.
     */
    void checkEpoch(PartitionLog log, MetadataImage image) {
        TopicIdPartition id = log.partition();
        Optional<PartitionImage> partition = image.partition(id);
        if (partition.isPresent() && log.lastLeaderEpoch() > partition.get().leaderEpoch()) {
            String topic = image.topic(id.topicId()).orElseThrow().name();
            refuse(
                    "the log of "
                            + new TopicPartition(topic, id.partition())
                            + " has leader epoch "
                            + log.lastLeaderEpoch()
                            + ", but the quorum has only "
                            + partition.get().leaderEpoch());
        }
    }

    /**
     * Refuses if a topic has lost the record of its scheduled jobs. There is no override: retention
     * would delete them unseen, whereas a restored cluster searches its older records first.
     */
    private void checkHolds(MetadataImage image) {
        savedPositions.stream()
                .flatMap(seen -> seen.lostHoldsIn(image))
                .findFirst()
                .ifPresent(topic ->
                        refuse(
                                "topic '"
                                        + topic.name()
                                        + "' has scheduled jobs, but the quorum has lost"
                                        + " their hold on retention"));
    }

    /** Whether the metadata has removed this log, which it does not assign to this node. */
    boolean explains(TopicIdPartition stray) {
        return shutdownRecorded || accountedFor.contains(stray);
    }

    private static String lostBatchMessage(long sequence) {
        return "the node has seen metadata batch " + sequence + ", which the quorum has lost";
    }

    private void refuse(String evidence) {
        if (refused) {
            return;
        }
        refused = true;
        synchronized (this) {
            saveFinal(saved.asRefused());
        }
        disks.onRollback(evidence);
    }

    /**
     * Saves in the background if there is a new batch, including an idle controller's no-op. The
     * coordination shards share their volumes with the metadata log, so a lost no-op shows that
     * offsets and transactions may be lost too.
     */
    void saveIfChanged(MetadataImage image, Supplier<Set<TopicIdPartition>> replicas) {
        long sequence = image.cluster().lastBatchSequence();
        if (!admitted || refused || saveInProgress || sequence == saving) {
            return;
        }
        saving = sequence;
        saveInProgress = true;
        SeenMetadata seen = SeenMetadata.of(image, replicas.get());
        background.execute(() -> save(seen));
    }

    private synchronized void save(SeenMetadata seen) {
        try {
            if (!finalSaveDone) {
                disks.write(seen);
                saved = seen;
            }
        } catch (RuntimeException e) {
            saving = 0;
            throw e;
        } finally {
            saveInProgress = false;
        }
    }

    private synchronized void saveFinal(SeenMetadata last) {
        save(last);
        finalSaveDone = true;
    }

    /** Saves for the last time, after the loop has ended. Blocking. */
    void close(MetadataImage image, Set<TopicIdPartition> replicas) {
        if (admitted) {
            saveFinal(SeenMetadata.of(image, replicas));
        }
    }
}
