package io.kq.client.group;

import io.kq.client.fetch.ReadPosition;
import java.util.OptionalInt;

/**
 * How far a group has come in a partition.
 *
 * @param offset of the next record to be read
 * @param leaderEpoch of the record before it, or a later one: who reads on from here asks no older
 *     leader. Empty: a member fills in what it knows
 * @param metadata the committer's own words, perhaps empty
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

    /** Where reading goes on from here. */
    public ReadPosition toRead() {
        return ReadPosition.in(leaderEpoch.orElse(ReadPosition.NO_EPOCH), offset);
    }

    /** The same with a leader epoch, unless it has one; {@code epoch} -1: none is known. */
    public GroupOffset orIn(int epoch) {
        return leaderEpoch.isPresent() || epoch < 0
                ? this
                : new GroupOffset(offset, OptionalInt.of(epoch), metadata);
    }
}
