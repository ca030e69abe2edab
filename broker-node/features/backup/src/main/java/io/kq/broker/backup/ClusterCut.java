package io.kq.broker.backup;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.completion.CutStep.Phase;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads a consistent state of the running cluster. One use; blocking.
 *
 * <p>A position is read before the records that it implies: groups, then compacted topics, where
 * Kafka Connect keeps its offsets, then all other topics, and last the schemas of their records. A
 * connector can write to a compacted topic too, so those are read twice, and {@link ConnectOffsets}
 * get the earlier ends. Commit markers wait while the ends and the transactional groups are read,
 * so a transaction is committed in all its partitions and groups, or open in all and aborted by a
 * restore.
 */
record ClusterCut(CutSource source, long id, Duration holdMax) {

    /**
     * Cuts a point.
     *
     * @throws RejectedException a leader or coordinator is unavailable, has changed or is too slow
     */
    PendingPoint take(Clock clock, CutTolerance tolerance) throws InterruptedException {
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
                .removeIf(
                        start ->
                                start.getValue()
                                        <= before.partition(start.getKey())
                                                .orElseThrow()
                                                .lostBeforeOffset());

        source.coordinate(new CutStep(Phase.WATCH, id, holdMax));
        Map<String, Group> groups = new TreeMap<>();
        Map<TopicIdPartition, Long> ends = new HashMap<>();
        Map<TopicIdPartition, Long> earlierEnds;
        MetadataImage image;
        try {
            source.groups().forEach(group -> groups.put(group.id(), group));
            Set<String> changed = source.coordinate(new CutStep(Phase.HOLD, id, holdMax));
            source.consumerGroups(changed).forEach(group -> groups.put(group.id(), group));
            image = source.image();
            earlierEnds = logEnds(image, offline, ClusterCut::isCompacted);
            ends.putAll(logEnds(image, offline, ClusterCut::mayHavePositions));
            ends.putAll(
                    logEnds(
                            image,
                            offline,
                            topic -> isCompacted(topic) && !mayHavePositions(topic)));
            ends.putAll(logEnds(image, offline, topic -> !isCompacted(topic)));
        } catch (RejectedException failure) {
            releaseAfter(failure);
            throw failure;
        }
        long takenAtMillis = clock.epochMillis();
        source.coordinate(new CutStep(Phase.RELEASE, id, holdMax));
        ends.putAll(new ConnectOffsets(source).select(earlierEnds, ends));

        ClusterBackup cut = MetadataBackup.of(image, takenAtMillis);
        return new PendingPoint(
                image,
                cut.withGroups(List.copyOf(groups.values()))
                        .withSchemas(source.schemas())
                        .withTiers(cut.tiers().withLogEnds(ends)),
                starts,
                begunNanos);
    }

    private void releaseAfter(RejectedException failure) throws InterruptedException {
        try {
            source.coordinate(new CutStep(Phase.RELEASE, id, holdMax));
        } catch (RejectedException notHeld) {
            failure.addSuppressed(notHeld);
        }
    }

    private Map<TopicIdPartition, Long> logEnds(
            MetadataImage image, Set<TopicIdPartition> offline, Predicate<TopicImage> filter)
            throws InterruptedException {
        List<TopicIdPartition> partitions = without(offline, uploading(image, filter));
        return requireAll(partitions, source.logEnds(partitions));
    }

    private static List<TopicIdPartition> without(
            Set<TopicIdPartition> offline, List<TopicIdPartition> partitions) {
        return partitions.stream().filter(id -> !offline.contains(id)).toList();
    }

    /** A hint for applications other than Connect, which have no common format of keys. */
    private static boolean mayHavePositions(TopicImage topic) {
        return isCompacted(topic) && topic.name().toLowerCase(Locale.ROOT).contains("offset");
    }

    private static boolean isCompacted(TopicImage topic) {
        return TopicConfig.CLEANUP_POLICY.includes(topic.configs(), "compact");
    }

    private static List<TopicIdPartition> uploading(
            MetadataImage image, Predicate<TopicImage> filter) {
        return image.topics().values().stream()
                .filter(topic -> image.tierMode(topic).uploads(topic.configs()))
                .filter(filter)
                .flatMap(
                        topic ->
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
