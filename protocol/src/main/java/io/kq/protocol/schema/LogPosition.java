package io.kq.protocol.schema;

import java.util.UUID;

/**
 * A reader's position in the registry's topic.
 *
 * @param offset the offset of the next record
 * @param lastEpoch the leader epoch of the previous record, or -1 if there is none
 */
public record LogPosition(UUID topicId, long offset, int lastEpoch) {

    /** The position of a reader that has read nothing. */
    public static final LogPosition START = new LogPosition(new UUID(0, 0), 0, -1);
}
