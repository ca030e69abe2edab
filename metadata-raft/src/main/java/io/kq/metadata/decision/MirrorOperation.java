package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A change to a mirror, which copies topics from another cluster (the source) into read-only local
 * topics (the copies). The response says whether anything changed. Each operation names the state
 * that it expects, so a late or repeated one is rejected or has no effect.
 *
 * <p>Errors: UPGRADE_NEEDED, RESOURCE_NOT_FOUND, FAILED_PRECONDITION, LIMIT_EXCEEDED, and those of
 * topic operations.
 */
public sealed interface MirrorOperation extends MetadataOperation<Boolean> {

    @Override
    default <T> T accept(Visitor<T> visitor) {
        return visitor.onMirror(this);
    }

    /**
     * The topic in the source cluster.
     *
     * @param topicId empty if the source has no topic ids
     * @param leaderEpoch the highest leader epoch of its partitions
     */
    record Source(String mirror, String topicId, int leaderEpoch) {}

    /**
     * Creates or updates a mirror's definition, its {@link MirrorLink}: the name, source cluster
     * id, selection of what to copy, and state. The definition's generation is a version number: it
     * must be 0 for a new mirror, and otherwise one above the stored one.
     */
    record PutLink(MirrorLink link) implements MirrorOperation {}

    /**
     * Creates a read-only topic.
     *
     * @param replaced the id of an earlier copy that is deleted in the same batch, if any
     * @param needsAcl if true, the creation is rejected unless an ACL applies to the topic, because
     *     it would be open to everybody
     */
    record CreateCopy(
            Source source,
            MetadataOperation.CreateTopic topic,
            Optional<UUID> replaced,
            boolean needsAcl)
            implements MirrorOperation {}

    /**
     * Stores an ALLOW ACL, a membership or a credential that the caller has validated, unless it
     * applies to an application that the mirror has not seen.
     *
     * @param seen the metadata against which the mirror has checked the entry
     */
    record CopyAccess(String mirror, MetadataRecord entry, MetadataImage seen)
            implements MirrorOperation {
        @Override
        public String toString() {
            return "CopyAccess[" + mirror + ", " + entry.getClass().getSimpleName() + "]";
        }
    }

    /** Turns a writable local topic into a read-only copy. It keeps its records. */
    record Adopt(Source source, UUID topicId) implements MirrorOperation {}

    /** Adds partitions to a read-only topic. */
    record Grow(UUID topicId, int partitionCount) implements MirrorOperation {}

    /** Changes the mirroring state of several topics atomically. */
    record Move(List<MirroredTopic> topics) implements MirrorOperation {}

    /**
     * Writes or removes notes: key-value facts that a mirror must remember across controller
     * failovers.
     */
    record PutNotes(List<MirrorNote> notes) implements MirrorOperation {}
}
