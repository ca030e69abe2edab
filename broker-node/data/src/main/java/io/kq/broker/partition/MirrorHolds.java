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

/** Keeps the records of a mirrored topic that its source may still have. Never blocks. */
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
     * Whether a copy expires only what its source has removed, because the source may have raised a
     * limit since it was copied. A mirror that skips the topic configs leaves that to the operator.
     */
    public static boolean followsSourceStart(TopicImage topic, MetadataImage image) {
        return image.cluster().supports(Capability.MIRROR_SAFEGUARDS)
                && topic.mirror()
                        .filter(copy -> copy.isReadOnly() && copy.keepDeleted())
                        .flatMap(copy -> image.mirrors().link(copy.mirror()))
                        .filter(
                                link ->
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
     * A limit that the operator has set below the source's, which applies anyway; otherwise -1. The
     * mirror raises a limit here before it notes the source's, so a lower one was chosen.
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

    /** A copy's newest records may have been written after its source has stopped compacting. */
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
