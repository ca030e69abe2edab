package io.kq.broker.share.state;

import io.kq.protocol.TopicIdPartition;
import java.util.UUID;

/** Names a share partition: one partition for one share group. */
public record ShareKey(String groupId, TopicIdPartition partition) {

    /**
     * Parses the result of {@link #text}.
     *
     * @throws IllegalArgumentException if the text is not such a key
     */
    public static ShareKey parse(String text) {
        String[] parts = text.split(":", 3);
        if (parts.length != 3) {
            throw new IllegalArgumentException("not the key of a share partition: " + text);
        }
        return new ShareKey(
                parts[2],
                new TopicIdPartition(UUID.fromString(parts[0]), Integer.parseInt(parts[1])));
    }

    /** The key of the share partition's snapshot records in the state topic. */
    public String text() {
        return partition.topicId() + ":" + partition.partition() + ":" + groupId;
    }

    /** The partition of the state topic that stores it. This is part of the stored format. */
    public int statePartition(int partitionCount) {
        return Math.floorMod(
                (groupId + ":" + partition.topicId()).hashCode() + partition.partition(),
                partitionCount);
    }
}
