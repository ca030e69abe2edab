package io.kq.protocol.schema;

import java.util.UUID;

/**
 * How far a reader has come in the registry's topic.
 *
 * @param offset of the next record
 * @param lastEpoch the leader epoch of the record before it; -1: none
 */
public record LogPosition(UUID topicId, long offset, int lastEpoch) {

    /** The position of a reader that has read nothing. */
    public static final LogPosition START = new LogPosition(new UUID(0, 0), 0, -1);
}
