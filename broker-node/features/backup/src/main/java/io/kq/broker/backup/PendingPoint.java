package io.kq.broker.backup;

import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Tiers;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A cut that becomes a restore point once every partition is uploaded to its end. One thread;
 * blocking.
 */
final class PendingPoint {
    private final MetadataImage image;
    private final Map<TopicIdPartition, Long> starts;
    private final long begunNanos;

    /** Without the ends of the {@link #lagging} partitions. */
    private ClusterBackup cut;

    private final Set<TopicIdPartition> lagging = new TreeSet<>();

    /** The first pointer that reached each end. Later deletions and rewrites do not affect it. */
    private final Map<TopicIdPartition, TierPointer> reached = new HashMap<>();

    /**
     * Begins to wait for the uploads.
     *
     * @param image at the time of the cut
     * @param starts the log start offsets before the cut
     */
    PendingPoint(
            MetadataImage image,
            ClusterBackup cut,
            Map<TopicIdPartition, Long> starts,
            long begunNanos) {
        this.image = image;
        this.cut = cut;
        this.starts = starts;
        this.begunNanos = begunNanos;
        noteReached(image);
    }

    ClusterBackup cut() {
        return cut;
    }

    long startOf(TopicIdPartition id) {
        return Math.max(
                starts.getOrDefault(id, 0L),
                image.tiers().pointer(id).map(TierPointer::startOffset).orElse(0L));
    }

    private Stream<TopicIdPartition> offlineIds() {
        return Coverage.uploading(cut)
                .filter(id -> !cut.tiers().logEnds().containsKey(id) && !lagging.contains(id));
    }

    /** The partitions that the cut has left out from the start. */
    List<TopicPartition> offline() {
        return named(offlineIds());
    }

    /** The compacted partitions that it has stopped waiting for. */
    List<TopicPartition> lagging() {
        return named(lagging.stream());
    }

    private List<TopicPartition> named(Stream<TopicIdPartition> ids) {
        return ids.map(id ->
                        new TopicPartition(
                                image.topic(id.topicId()).orElseThrow().name(), id.partition()))
                .toList();
    }

    /**
     * Takes note of the uploads so far. Leaves out the partitions in which compaction may soon
     * remove records of the cut that are not uploaded.
     *
     * @param nowNanos read after {@code now}
     * @throws RejectedException it is no longer known how long compaction waits
     */
    void observe(MetadataImage now, long nowNanos) {
        Optional<Duration> wait = BackupSettings.compactionWait(now);
        List<TopicIdPartition> atRisk =
                waitingFor(now).stream().filter(id -> mayBeOvertaken(id, now)).toList();
        if (!atRisk.isEmpty()) {
            require(
                    wait.equals(BackupSettings.compactionWait(image)),
                    BackupSettings.COMPACTION_WAIT + " has changed since the cut");
            if (wait.isPresent() && nowNanos - begunNanos >= wait.get().toNanos() / 4 * 3) {
                lagging.addAll(atRisk);
                Map<TopicIdPartition, Long> ends = new HashMap<>(cut.tiers().logEnds());
                ends.keySet().removeAll(lagging);
                cut = cut.withTiers(cut.tiers().withLogEnds(ends));
            }
        }
        noteReached(now);
    }

    private boolean mayBeOvertaken(TopicIdPartition id, MetadataImage now) {
        return BackupSettings.mayOvertakeCuts(id.topicId(), image)
                || BackupSettings.mayOvertakeCuts(id.topicId(), now);
    }

    private void noteReached(MetadataImage now) {
        cut.tiers()
                .logEnds()
                .forEach((id, end) ->
                        pointer(id, now)
                                .filter(at -> at.endOffset() >= end)
                                .ifPresent(at -> reached.putIfAbsent(id, at)));
    }

    /** The leader epoch of an uploaded record. */
    @FunctionalInterface
    interface Epochs {
        int at(TopicIdPartition partition, TierPointer pointer, long offset)
                throws ObjectStoreException;
    }

    /** The partitions that have yet to upload records of the cut. */
    List<TopicIdPartition> waitingFor(MetadataImage now) {
        return ends(now).keySet().stream().filter(id -> !reached.containsKey(id)).toList();
    }

    /** Also of a topic that was deleted since, which an operator may want to undo. */
    private static Optional<TierPointer> pointer(TopicIdPartition id, MetadataImage now) {
        return now.tiers()
                .pointer(id)
                .or(() -> Optional.ofNullable(now.tiers().kept().pointers().get(id)));
    }

    /** Without the topics that have stopped uploading before the cut. */
    private Map<TopicIdPartition, Long> ends(MetadataImage now) {
        Map<TopicIdPartition, Long> ends = new TreeMap<>(cut.tiers().logEnds());
        Set<UUID> stopped = new HashSet<>();
        ends.forEach((id, end) -> {
            if (now.topic(id.topicId())
                            .filter(topic -> now.tierMode(topic).uploads(topic.configs()))
                            .isEmpty()
                    && pointer(id, now).filter(at -> at.endOffset() >= end).isEmpty()) {
                stopped.add(id.topicId());
            }
        });
        ends.keySet().removeIf(id -> stopped.contains(id.topicId()));
        return ends;
    }

    /**
     * Checks that the uploads can still come.
     *
     * @throws RejectedException a new leader lacks records of the cut, or there is none
     */
    void requireReachable(CutSource source, CutTolerance tolerance, long nowNanos)
            throws InterruptedException {
        MetadataImage now = source.image();
        List<TopicIdPartition> moved =
                waitingFor(now).stream()
                        .filter(id ->
                                now.partition(id)
                                        .filter(at ->
                                                !at.hasLeader() || at.leaderEpoch() != epochOf(id))
                                        .isPresent())
                        .toList();
        Map<TopicIdPartition, Long> reported = source.logEnds(moved);
        Set<TopicIdPartition> silent = new HashSet<>(moved);
        silent.removeAll(reported.keySet());
        offlineIds().forEach(silent::add);
        require(
                tolerance.excused(silent, now, nowNanos).stream().noneMatch(moved::contains),
                "a partition went offline before its upload");
        reported.forEach((id, end) ->
                require(
                        end >= cut.tiers().logEnds().getOrDefault(id, 0L),
                        "an election has lost records of the cut"));
    }

    /**
     * The point, once it is {@link #waitingFor} nothing.
     *
     * @throws RejectedException the store does not have the records that were cut
     */
    ClusterBackup complete(MetadataImage now, Epochs epochs) throws ObjectStoreException {
        Map<TopicIdPartition, Long> ends = ends(now);
        Map<TopicIdPartition, TierPointer> pointers = new HashMap<>(cut.tiers().pointers());
        for (Map.Entry<TopicIdPartition, Long> one : ends.entrySet()) {
            TopicIdPartition id = one.getKey();
            long end = one.getValue();
            TierPointer pointer = Objects.requireNonNull(reached.get(id));
            Invariant.check(pointer.endOffset() >= end, "%s reaches the cut at %d", pointer, end);
            require(
                    pointers.getOrDefault(id, pointer).generation() == pointer.generation()
                            && pointer(id, now)
                                    .filter(at -> at.generation() == pointer.generation())
                                    .isPresent(),
                    "a topic's tier has been replaced");
            require(
                    end <= pointer.startOffset()
                            || (pointer.lastEpoch() >= 0 && pointer.lastEpoch() <= epochOf(id))
                            || epochs.at(id, pointer, end - 1) <= epochOf(id),
                    "an election has replaced records of the cut");
            pointers.put(id, pointer.startingAt(starts.getOrDefault(id, 0L)));
        }
        for (TopicIdPartition id : lagging) {
            require(
                    now.topic(id.topicId()).isPresent()
                            && now.tiers()
                                    .tierOf(id.topicId())
                                    .equals(image.tiers().tierOf(id.topicId())),
                    "the tier of a lagging topic has changed");
            pointers.computeIfPresent(id, (same, at) -> at.startingAt(startOf(id)));
        }
        // A topic that was deleted before its upload would be restored with half of a transaction.
        List<Topic> topics =
                cut.topics().stream()
                        .filter(topic ->
                                now.topic(topic.id()).isPresent()
                                        || ends.containsKey(new TopicIdPartition(topic.id(), 0)))
                        .toList();
        pointers.keySet()
                .removeIf(id -> now.tiers().pointer(id).isEmpty() && !ends.containsKey(id));
        cut.groups()
                .forEach(group ->
                        group.offsets()
                                .forEach((id, at) -> requireUnconsumed(id, at.offset(), now)));
        Tiers tiers = cut.tiers();
        Set<UUID> compacted = new HashSet<>(tiers.formerlyCompacted());
        compacted.retainAll(now.topicNames().keySet());
        return new ClusterBackup(
                cut.clusterId(),
                cut.takenAtMillis(),
                cut.rules(),
                topics,
                cut.groups(),
                cut.schemas(),
                new Tiers(pointers, tiers.tombstones(), compacted, ends, tiers.kept()));
    }

    /**
     * Kafka Streams deletes what it has consumed from topics without retention, and a deletion
     * waits only briefly for the upload.
     */
    private void requireUnconsumed(TopicIdPartition id, long position, MetadataImage now) {
        boolean purged =
                now.topic(id.topicId())
                        .filter(topic ->
                                "-1".equals(topic.configs().get(TopicConfig.RETENTION_MS.key()))
                                        && TopicConfig.RETENTION_BYTES.number(topic.configs()) < 0)
                        .isPresent();
        long deletedEnd =
                Math.min(
                        now.tiers().pointer(id).map(TierPointer::startOffset).orElse(0L),
                        cut.tiers().logEnds().getOrDefault(id, 0L));
        require(
                !purged || position < starts.getOrDefault(id, 0L) || position >= deletedEnd,
                "records that a group had yet to consume were deleted");
    }

    private int epochOf(TopicIdPartition id) {
        return image.partition(id).orElseThrow().leaderEpoch();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RejectedException(ErrorCode.FAILED_PRECONDITION, otherwise);
        }
    }
}
