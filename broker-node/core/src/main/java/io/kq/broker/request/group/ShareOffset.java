package io.kq.broker.request.group;

import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.UUID;

/**
 * A share group's position in one partition. A value that it does not have, or that is not known
 * because of the error, is {@link #NONE}.
 *
 * @param topicId empty if the topic does not exist, or the caller may not describe it
 * @param startOffset every record before it is finished
 * @param lag the records from there on that are not finished
 */
public record ShareOffset(
        NamedPartition partition,
        Optional<UUID> topicId,
        long startOffset,
        int leaderEpoch,
        long lag,
        Optional<RejectedException> error) {
    public static final int NONE = -1;

    static ShareOffset none(
            NamedPartition partition, Optional<UUID> topicId, Optional<RejectedException> error) {
        return new ShareOffset(partition, topicId, NONE, NONE, NONE, error);
    }
}
