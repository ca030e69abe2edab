package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps retention and compaction from removing records of a mirrored topic that the source cluster
 * may still have. The mirror stores what it knows of the source in the metadata, as {@link
 * MirrorNotes}. Never blocks.
 */
public record MirrorHolds(Supplier<MetadataImage> metadata) implements Holder {

    @Override
    public <E extends Exception> CompletableFuture<List<Hold>> onRetention(
            PartitionLeader leader, RetentionPolicy policy, long expiredEnd, Search<E> search)
            throws E {
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(leader.topicId()).orElse(null);
        if (topic == null || topic.mirror().isEmpty()) {
            return completedFuture(List.of());
        }
        long offset = deletableEnd(leader.log().partition(), policy, image, search);
        return completedFuture(List.of(holdOf(topic, offset)));
    }

    /**
     * Whether retention may delete only the records that the source has already deleted. That is
     * the safe choice, because the source may have raised its retention since its configs were
     * copied. It does not apply to a mirror that skips topic configs, where the operator sets
     * retention.
     */
    public static boolean followsSourceStart(TopicImage topic, MetadataImage image) {
        return image.cluster().supports(Capability.MIRROR_SAFEGUARDS)
                && topic.mirror()
                        .filter(copy -> copy.isReadOnly() && copy.keepDeleted())
                        .flatMap(copy -> image.mirrors().link(copy.mirror()))
                        .filter(link ->
                                !link.selection()
                                        .skipped()
                                        .contains(MirrorSelection.Part.TOPIC_CONFIGS))
                        .isPresent();
    }

    /** How far retention may move the log start of a mirrored topic's partition. */
    public static <E extends Exception> long deletableEnd(
            TopicIdPartition id, RetentionPolicy policy, MetadataImage image, Search<E> search)
            throws E {
        TopicImage topic = image.topic(id.topicId()).orElseThrow();
        if (!followsSourceStart(topic, image)) {
            return CleanupHold.applies(topic, image) ? 0 : Hold.NO_RECORD;
        }
        String mirror = topic.mirror().orElseThrow().mirror();
        long sourceStart = image.mirrors().note(mirror, MirrorNotes.sourceStart(id)).orElse(0L);
        RetentionPolicy overrides =
                new RetentionPolicy(
                        override(TopicConfig.RETENTION_MS, policy.retentionMillis(), topic, image),
                        override(
                                TopicConfig.RETENTION_BYTES,
                                policy.retentionBytes(),
                                topic,
                                image));
        return overrides.equals(RetentionPolicy.keepAll())
                ? sourceStart
                : Math.max(sourceStart, search.retainedFrom(overrides));
    }

    /**
     * Returns the local retention limit if the operator has set it below the source's, and
     * otherwise -1. Such a limit applies even to records that the source still has. The mirror
     * raises the local limit before it records the source's, so a lower value can only come from
     * the operator.
     */
    private static long override(
            TopicConfig config, long here, TopicImage topic, MetadataImage image) {
        String mirror = topic.mirror().orElseThrow().mirror();
        Optional<Long> source =
                image.mirrors().note(mirror, MirrorNotes.retention(topic.name(), config.key()));
        return source.filter(limit -> limit < 0 || here < limit).isPresent() ? here : -1;
    }

    @Override
    public List<Hold> onCompaction(PartitionLog log, long committedEnd) {
        MetadataImage image = metadata.get();
        return image
                .topic(log.partition().topicId())
                .filter(topic -> topic.mirror().isPresent())
                .map(topic -> holdOf(topic, compactableEnd(log.partition(), image)))
                .stream()
                .toList();
    }

    /**
     * The offset up to which a mirrored partition may be compacted. Later records may have been
     * written after compaction was turned off at the source.
     */
    public static long compactableEnd(TopicIdPartition partition, MetadataImage image) {
        Optional<TopicImage> topic = image.topic(partition.topicId());
        MirroredTopic copy = topic.flatMap(TopicImage::mirror).orElse(null);
        if (copy == null || !image.cluster().supports(Capability.MIRROR_SAFEGUARDS)) {
            return Long.MAX_VALUE;
        }
        if (!copy.isReadOnly()) {
            return CleanupHold.applies(topic.orElseThrow(), image) ? 0 : Long.MAX_VALUE;
        }
        return image.mirrors().note(copy.mirror(), MirrorNotes.compactable(partition)).orElse(0L);
    }

    private static Hold holdOf(TopicImage topic, long offset) {
        return new Hold(Hold.Kind.MIRROR, topic.mirror().orElseThrow().mirror(), offset);
    }
}
