package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirrorNotes;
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
        long offset =
                CleanupHold.applies(topic, image)
                        ? 0
                        : SourceHold.of(leader.log().partition(), policy, image)
                                .deletableEnd(search);
        return completedFuture(List.of(holdOf(topic, offset)));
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
