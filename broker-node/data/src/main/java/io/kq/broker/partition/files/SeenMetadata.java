package io.kq.broker.partition.files;

import io.kq.metadata.image.HistoryPoint;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.ControllerTerm;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest position in the metadata log that a data directory has seen. It is used to detect that
 * the metadata was rolled back. Pure.
 *
 * @param sequence the sequence number of the last metadata batch
 * @param term the controller term of that batch; empty below {@code metadata.version} 10
 * @param replicas the local logs that this metadata assigned to the node, or whose deletion was
 *     pending
 * @param holders the {@link JobHolders} of those replicas' topics that had recorded jobs
 * @param refused whether the node has since detected a rollback and stopped
 */
public record SeenMetadata(
        long sequence,
        Optional<ControllerTerm> term,
        Set<TopicIdPartition> replicas,
        Map<UUID, String> holders,
        boolean refused) {

    public SeenMetadata {
        replicas = Set.copyOf(replicas);
        holders = Map.copyOf(holders);
    }

    public static SeenMetadata of(MetadataImage image, Set<TopicIdPartition> replicas) {
        long sequence = image.cluster().lastBatchSequence();
        Map<UUID, String> holders =
                replicas.stream()
                        .map(TopicIdPartition::topicId)
                        .distinct()
                        .flatMap(id -> image.topic(id).stream())
                        .filter(SeenMetadata::hasJobs)
                        .collect(Collectors.toMap(TopicImage::id, SeenMetadata::holdersOf));
        return new SeenMetadata(
                sequence, image.cluster().termAt(sequence), replicas, holders, false);
    }

    private static boolean hasJobs(TopicImage topic) {
        return JobHolders.isHeld(holdersOf(topic));
    }

    private static String holdersOf(TopicImage topic) {
        return topic.configs().getOrDefault(TopicConfig.SHARE_RETENTION_HOLDERS.key(), "");
    }

    /** The topics of an image that had jobs here, but record none, or not all their groups. */
    public Stream<TopicImage> lostHoldsIn(MetadataImage image) {
        return holders.keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .filter(topic -> !hasJobs(topic) || lacksGroup(topic));
    }

    private boolean lacksGroup(TopicImage topic) {
        return !JobHolders.groupsOf(holdersOf(topic))
                .containsAll(JobHolders.groupsOf(holders.getOrDefault(topic.id(), "")));
    }

    public SeenMetadata asRefused() {
        return new SeenMetadata(sequence, term, replicas, holders, true);
    }

    public HistoryPoint.Verdict in(ClusterInfo current) {
        return new HistoryPoint(sequence, term).in(current);
    }
}
