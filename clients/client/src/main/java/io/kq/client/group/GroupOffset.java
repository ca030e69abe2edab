package io.kq.client.group;

import io.kq.client.fetch.ReadPosition;
import java.util.OptionalInt;

/**
 * A group's offset in one partition, like Kafka's {@code OffsetAndMetadata}.
 *
 * @param offset the offset of the next record to read
 * @param leaderEpoch the leader epoch of the previous record, or a later epoch. A consumer that
 *     resumes here does not read from an older leader. If empty, a committing member fills in the
 *     epoch that it knows
 * @param metadata application-defined text, which may be empty
 */
public record GroupOffset(long offset, OptionalInt leaderEpoch, String metadata) {

    public GroupOffset {
        if (offset < 0) {
            throw new IllegalArgumentException("an offset must not be negative: " + offset);
        }
    }

    public static GroupOffset of(long offset) {
        return new GroupOffset(offset, OptionalInt.empty(), "");
    }

    /** Returns the position at which a consumer resumes from this offset. */
    public ReadPosition toRead() {
        return ReadPosition.in(leaderEpoch.orElse(ReadPosition.NO_EPOCH), offset);
    }

    /**
     * Returns a copy with this leader epoch, unless the offset already has one or {@code epoch} is
     * -1 (unknown).
     */
    public GroupOffset orIn(int epoch) {
        return leaderEpoch.isPresent() || epoch < 0
                ? this
                : new GroupOffset(offset, OptionalInt.of(epoch), metadata);
    }
}
