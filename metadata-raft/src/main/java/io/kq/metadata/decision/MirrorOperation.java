package io.kq.metadata.decision;

import io.kq.metadata.image.TopicImage;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A change of a mirror, which replies whether it has changed something. Each names the state that
 * it expects, so a late or repeated one is rejected or has no effect.
 *
 * <p>Rejections: UPGRADE_NEEDED, RESOURCE_NOT_FOUND, FAILED_PRECONDITION, LIMIT_EXCEEDED, and those
 * of topics.
 */
public sealed interface MirrorOperation extends MetadataOperation<Boolean> {

    @Override
    default <T> T accept(Visitor<T> visitor) {
        return visitor.onMirror(this);
    }

    /**
     * The topic that is copied.
     *
     * @param topicId empty if the source has no topic ids
     * @param leaderEpoch the highest of its partitions
     */
    record Source(String mirror, String topicId, int leaderEpoch) {}

    /** Creates a mirror in generation 0, or replaces the previous generation. */
    record PutLink(MirrorLink link) implements MirrorOperation {}

    /**
     * Creates a read-only topic, perhaps in place of an earlier copy.
     *
     * @param needsAcl it is rejected unless an ACL applies to it, because it would be open to
     *     everybody
     */
    record CreateCopy(
            Source source,
            MetadataOperation.CreateTopic topic,
            Optional<UUID> replaced,
            boolean needsAcl)
            implements MirrorOperation {}

    /**
     * Creates a valid allow ACL, unless it affects a topic that the mirror has not seen.
     *
     * @param seenTopics by name
     */
    record CopyGrant(AclBinding acl, Map<String, TopicImage> seenTopics)
            implements MirrorOperation {
        boolean hasSeen(TopicImage topic) {
            TopicImage seen = seenTopics.get(topic.name());
            return seen != null && seen.id().equals(topic.id());
        }

        @Override
        public String toString() {
            return "CopyGrant[" + acl + "]";
        }
    }

    /** Makes a writable topic a read-only copy, with the records that it has. */
    record Adopt(Source source, UUID topicId) implements MirrorOperation {}

    /** Adds partitions to a read-only topic. */
    record Grow(UUID topicId, int partitionCount) implements MirrorOperation {}

    /** Changes the state of topics, all or none. */
    record Move(List<MirroredTopic> topics) implements MirrorOperation {}

    /** Writes or removes notes. */
    record PutNotes(List<MirrorNote> notes) implements MirrorOperation {}
}
