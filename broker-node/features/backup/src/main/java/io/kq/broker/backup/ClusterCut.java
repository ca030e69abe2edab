package io.kq.broker.backup;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.completion.CutStep.Phase;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads a consistent state of the running cluster. One use; blocking.
 *
 * <p>A position is read before the records that it implies: groups, then {@link ConnectOffsets},
 * then other compacted topics, where applications keep state, then all other topics, and last the
 * schemas of their records. Commit markers wait while the ends and the transactional groups are
 * read, so a transaction is committed in all its partitions and groups, or open in all and aborted
 * by a restore.
 */
record ClusterCut(CutSource source, long id, Duration holdMax) {

    /**
     * Cuts a point.
     *
     * @return empty if it has discovered a further topic with offsets, and must be repeated
     * @throws RejectedException a leader or coordinator is unavailable, has changed or is too slow
     */
    Optional<PendingPoint> take(Clock clock, CutTolerance tolerance, ConnectOffsets offsets)
            throws InterruptedException {
        long begunNanos = clock.nanoTime();
        MetadataImage before = source.image();
        // This also shows that all leaders respond, before any commit waits for them.
        List<TopicIdPartition> all = uploading(before, topic -> true);
        Map<TopicIdPartition, Long> starts = new HashMap<>(source.logStarts(all));
        Set<TopicIdPartition> silent = new HashSet<>(all);
        silent.removeAll(starts.keySet());
        Set<TopicIdPartition> offline = tolerance.excused(silent, before, begunNanos);
        requireAll(without(offline, all), starts);
        // Lost segments are no deletion, and the backup may be their only copy.
        starts.entrySet()
                .removeIf(start ->
                        start.getValue()
                                <= before.partition(start.getKey())
                                        .orElseThrow()
                                        .lostBeforeOffset());

        source.coordinate(new CutStep(Phase.WATCH, id, holdMax));
        Map<String, Group> groups = new TreeMap<>();
        Map<TopicIdPartition, Long> ends;
        Map<TopicIdPartition, Long> earlierEnds;
        MetadataImage image;
        try {
            source.groups().forEach(group -> groups.put(group.id(), group));
            Set<String> changed = source.coordinate(new CutStep(Phase.HOLD, id, holdMax));
            source.consumerGroups(changed).forEach(group -> groups.put(group.id(), group));
            image = source.image();
            earlierEnds = logEnds(without(offline, compacted(image)));
            ends = new HashMap<>(offsets.snapshot(earlierEnds, this::logEnds));
            requireNoNewPartitions(image);
            for (List<TopicIdPartition> step : readingOrder(image)) {
                ends.putAll(logEnds(without(ends.keySet(), without(offline, step))));
            }
        } catch (RejectedException failure) {
            releaseAfter(failure);
            throw failure;
        }
        long takenAtMillis = clock.epochMillis();
        source.coordinate(new CutStep(Phase.RELEASE, id, holdMax));
        if (offsets.discovers(earlierEnds, ends)) {
            return Optional.empty();
        }

        ClusterBackup cut = MetadataBackup.of(image, takenAtMillis);
        return Optional.of(
                new PendingPoint(
                        image,
                        cut.withGroups(List.copyOf(groups.values()))
                                .withSchemas(source.schemas())
                                .withTiers(cut.tiers().withLogEnds(ends)),
                        starts,
                        begunNanos));
    }

    private void releaseAfter(RejectedException failure) throws InterruptedException {
        try {
            source.coordinate(new CutStep(Phase.RELEASE, id, holdMax));
        } catch (RejectedException notHeld) {
            failure.addSuppressed(notHeld);
        }
    }

    /** A connector's offsets can already cover its writes to a partition that the cut lacks. */
    private void requireNoNewPartitions(MetadataImage image) {
        Set<TopicIdPartition> cut = new HashSet<>(uploading(image, topic -> true));
        if (!cut.containsAll(uploading(source.image(), topic -> true))) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "a topic or partition was created during the cut");
        }
    }

    private Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions)
            throws InterruptedException {
        return requireAll(partitions, source.logEnds(partitions));
    }

    private static List<TopicIdPartition> without(
            Set<TopicIdPartition> excluded, List<TopicIdPartition> partitions) {
        return partitions.stream().filter(id -> !excluded.contains(id)).toList();
    }

    /** Each step includes the previous one. */
    private static List<List<TopicIdPartition>> readingOrder(MetadataImage image) {
        return List.of(
                uploading(image, topic -> isCompacted(topic, image) && mayHavePositions(topic)),
                compacted(image),
                uploading(image, topic -> true));
    }

    /** A hint for applications other than Connect, which have no common format of keys. */
    private static boolean mayHavePositions(TopicImage topic) {
        return topic.name().toLowerCase(Locale.ROOT).contains("offset");
    }

    private static List<TopicIdPartition> compacted(MetadataImage image) {
        return uploading(image, topic -> isCompacted(topic, image));
    }

    /** Also by a default of the brokers. */
    private static boolean isCompacted(TopicImage topic, MetadataImage image) {
        return BackupSettings.mayOvertakeCuts(topic.id(), image);
    }

    private static List<TopicIdPartition> uploading(
            MetadataImage image, Predicate<TopicImage> filter) {
        return image.topics().values().stream()
                .filter(topic -> image.tierMode(topic).uploads(topic.configs()))
                .filter(filter)
                .flatMap(topic ->
                        IntStream.range(0, topic.partitions().size())
                                .mapToObj(index -> new TopicIdPartition(topic.id(), index)))
                .toList();
    }

    private static Map<TopicIdPartition, Long> requireAll(
            List<TopicIdPartition> partitions, Map<TopicIdPartition, Long> offsets) {
        if (offsets.size() < partitions.size()) {
            throw new RejectedException(
                    ErrorCode.NO_LEADER,
                    "the leaders of "
                            + (partitions.size() - offsets.size())
                            + " partition(s) do not report their offsets");
        }
        return offsets;
    }
}
