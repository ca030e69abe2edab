package io.kq.broker.restore;

import io.kq.broker.backup.CutSource;
import io.kq.broker.backup.PointCatalog;
import io.kq.broker.backup.PointWriter;
import io.kq.broker.backup.PurgeWriter;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.tiering.PointPins;
import io.kq.broker.tiering.PointPromise;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** The real writer and catalog of restore points, over a {@link SimulatedNode}. */
final class SimulatedBackup implements CutSource {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final SimulatedNode node;
    private final SimulatedQueue queue;
    private final BackupBug bug;
    private final Runnable onCut;
    private final PointWriter writer;
    private final PointCatalog catalog;

    /** {@code onCut} runs at the time that the point will have. */
    SimulatedBackup(SimulatedNode node, SimulatedQueue queue, BackupBug bug, Runnable onCut) {
        this.node = node;
        this.queue = queue;
        this.bug = bug;
        this.onCut = onCut;
        StoredPoints points = new StoredPoints(node.tiering.ownedStore());
        this.catalog = new PointCatalog(this::image, points, this::setPins, INTERVAL, node.clock);
        this.writer =
                new PointWriter(
                        () -> true,
                        this,
                        points,
                        catalog::promiseOf,
                        new PointWriter.Options(INTERVAL, Duration.ofDays(7), name -> false),
                        node.clock,
                        node.random);
    }

    void step() throws InterruptedException {
        catalog.step(writer.step());
    }

    List<String> purge(String topic, boolean force) throws InterruptedException {
        PurgeWriter.TierStarts tiers =
                (image, starts) ->
                        CompletableFuture.completedFuture(
                                node.await(node.tiering.advanceStarts(image, starts)));
        return new PurgeWriter(
                        this,
                        tiers,
                        new StoredPurges(node.tiering.ownedStore()),
                        node.clock,
                        node.random)
                .purge(topic, force, other -> !other.startsWith("secret"));
    }

    private void setPins(PointPins pins) {
        node.tiering.setPins(bug == BackupBug.POINTS_FOLLOW_THE_LOG ? followingTheLog(pins) : pins);
    }

    private static PointPins followingTheLog(PointPins pins) {
        Map<TierKeys, TierPointer> swept = new HashMap<>(pins.oldest());
        pins.newest()
                .forEach((keys, pointer) -> {
                    if (pins.promises().stream()
                            .flatMap(point -> point.pin(keys).stream())
                            .noneMatch(PointPromise.Pin::isUnlimited)) {
                        swept.put(keys, pointer);
                    }
                });
        return new PointPins(pins.newest(), swept, pins.promises(), pins.purges(), pins.keepsAll());
    }

    @Override
    public MetadataImage image() {
        MetadataImage image = node.metadata.image();
        if (bug != BackupBug.CUTS_NEVER_EXPIRE) {
            return image;
        }
        MetadataRecord longer =
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, BackupSettings.COMPACTION_WAIT, Optional.of("7d"));
        return ImageTransition.applyStrictly(image, List.of(longer)).after();
    }

    @Override
    public Set<String> coordinate(CutStep step) {
        if (step.phase() == CutStep.Phase.RELEASE) {
            onCut.run();
        }
        return Set.of();
    }

    @Override
    public List<Group> groups() {
        if (queue.awaitsFirstWorker) {
            return List.of();
        }
        SharePosition position = queue.position();
        ShareOffset offset =
                ShareOffset.of(
                        bug == BackupBug.POSITION_IS_ONE_OFFSET
                                ? SharePosition.at(position.startOffset())
                                : position);
        return List.of(
                Group.share(
                        SimulatedQueue.GROUP,
                        Map.of(node.metadata.id(SimulatedQueue.TOPIC), offset)));
    }

    @Override
    public List<Group> consumerGroups(Set<String> ids) {
        return List.of();
    }

    @Override
    public Map<TopicIdPartition, Long> logStarts(List<TopicIdPartition> partitions) {
        return ask(partitions, LeaderLog::logStartOffset);
    }

    @Override
    public Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions) {
        return ask(partitions, LeaderLog::highWatermark);
    }

    private Map<TopicIdPartition, Long> ask(
            List<TopicIdPartition> partitions, ToLongFunction<LeaderLog> question) {
        Map<TopicIdPartition, Long> offsets = new HashMap<>();
        for (TopicIdPartition id : partitions) {
            node.findLeader(id)
                    .ifPresent(leader -> offsets.put(id, question.applyAsLong(leader.reads())));
        }
        return offsets;
    }

    @Override
    public Optional<RecordKey> firstKey(TopicIdPartition partition, long offset, long endOffset) {
        return Optional.of(new RecordKey("", true));
    }

    @Override
    public List<RegistryRecord> schemas() {
        return List.of();
    }
}
