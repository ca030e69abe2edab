package io.kq.broker.partition;

import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.Optional;

/**
 * Keeps a read-only copy with its own retention from expiring what its source still has. The source
 * may have raised a limit since it was copied. Pure.
 *
 * @param offset the source's log start, as last seen
 * @param overrides the limits that the operator has set below the source's. They apply anyway.
 */
public record SourceHold(long offset, RetentionPolicy overrides) {

    private static final long UNLIMITED = -1;

    /** A mirror that skips the topic configs leaves the retention to the operator. */
    public static boolean appliesTo(TopicImage topic, MetadataImage image) {
        return image.cluster().supports(Capability.MIRROR_SAFEGUARDS)
                && topic.mirror()
                        .filter(copy -> copy.isReadOnly() && copy.keepDeleted())
                        .map(MirroredTopic::mirror)
                        .flatMap(image.mirrors()::link)
                        .map(link -> link.selection().skipped())
                        .filter(skipped -> !skipped.contains(MirrorSelection.Part.TOPIC_CONFIGS))
                        .isPresent();
    }

    /** For a partition whose topic has this retention. */
    public static SourceHold of(TopicIdPartition id, RetentionPolicy policy, MetadataImage image) {
        TopicImage topic = image.topic(id.topicId()).orElse(null);
        if (topic == null || !appliesTo(topic, image)) {
            return new SourceHold(Long.MAX_VALUE, RetentionPolicy.keepAll());
        }
        String mirror = topic.mirror().orElseThrow().mirror();
        return new SourceHold(
                image.mirrors().note(mirror, MirrorNotes.sourceStart(id)).orElse(0L),
                new RetentionPolicy(
                        override(TopicConfig.RETENTION_MS, policy.retentionMillis(), topic, image),
                        override(
                                TopicConfig.RETENTION_BYTES,
                                policy.retentionBytes(),
                                topic,
                                image)));
    }

    /** The mirror raises a limit here before it notes the source's, so a lower one was chosen. */
    private static long override(
            TopicConfig config, long here, TopicImage topic, MetadataImage image) {
        Optional<Long> source =
                image.mirrors()
                        .note(
                                topic.mirror().orElseThrow().mirror(),
                                MirrorNotes.retention(topic.name(), config.key()));
        return source.filter(limit -> limit < 0 || here < limit).isPresent() ? here : UNLIMITED;
    }

    /** How far retention may move the log start. */
    public <E extends Exception> long deletableEnd(Holder.Search<E> search) throws E {
        return overrides.equals(RetentionPolicy.keepAll())
                ? offset
                : Math.max(offset, search.retainedFrom(overrides));
    }
}
