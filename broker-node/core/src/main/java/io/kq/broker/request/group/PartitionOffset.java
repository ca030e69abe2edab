package io.kq.broker.request.group;

import io.kq.metadata.shard.OffsetAuthor;
import java.util.Optional;
import java.util.UUID;

/**
 * A group's offset in one partition, to be committed or already committed.
 *
 * @param topicId if present, a commit fails when the topic was deleted and recreated
 * @param leaderEpoch {@link #UNKNOWN} if the committer gave none
 * @param committedAtMillis ignored in a commit
 * @param author who wrote the offset, such as a client or a mirror; ignored in a client's commit
 */
public record PartitionOffset(
        NamedPartition partition,
        Optional<UUID> topicId,
        long offset,
        int leaderEpoch,
        String metadata,
        long committedAtMillis,
        OffsetAuthor author) {

    /** An unknown offset or leader epoch. */
    public static final int UNKNOWN = -1;

    /** Creates an offset whose author is unknown. */
    public PartitionOffset(
            NamedPartition partition,
            Optional<UUID> topicId,
            long offset,
            int leaderEpoch,
            String metadata,
            long committedAtMillis) {
        this(
                partition,
                topicId,
                offset,
                leaderEpoch,
                metadata,
                committedAtMillis,
                OffsetAuthor.UNKNOWN);
    }

    PartitionOffset withoutAuthor() {
        return new PartitionOffset(
                partition, topicId, offset, leaderEpoch, metadata, committedAtMillis);
    }

    /** Returns a copy with another offset, whose leader epoch is unknown. */
    PartitionOffset at(long other) {
        return new PartitionOffset(
                partition, topicId, other, UNKNOWN, metadata, committedAtMillis, author);
    }
}
