package io.kq.metadata.shard;

import io.kq.metadata.record.Capability;

/** Who has written a committed offset, so that a mirror knows which ones it may replace. */
public enum OffsetAuthor {
    /**
     * Not recorded: below {@code metadata.version} 9, in a backup that a client before 0.6.0 wrote,
     * and for a client's commit in a topic that was never mirrored.
     */
    UNKNOWN,
    CLIENT,
    MIRROR,
    /** The start of a partition that is newer than the group's subscription. */
    COORDINATOR;

    /** The form in records and messages. It is empty for {@link #UNKNOWN}. */
    public String text() {
        return this == UNKNOWN ? "" : name();
    }

    /** An author of a later version counts as a client, whose offsets no mirror replaces. */
    public static OffsetAuthor parse(String text) {
        return switch (text) {
            case "" -> UNKNOWN;
            case "MIRROR" -> MIRROR;
            case "COORDINATOR" -> COORDINATOR;
            default -> CLIENT;
        };
    }

    /** What a cluster at this {@code metadata.version} may store of it. */
    public OffsetAuthor storedAt(int metadataVersion) {
        return Capability.OFFSET_AUTHORS.isSupportedAt(metadataVersion) ? this : UNKNOWN;
    }
}
