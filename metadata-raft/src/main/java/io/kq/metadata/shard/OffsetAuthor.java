package io.kq.metadata.shard;

import io.kq.metadata.record.Capability;

/** Who has written a committed offset, so that a mirror knows which ones it may replace. */
public enum OffsetAuthor {
    /**
     * The author was not recorded. That is so below {@code metadata.version} 9, in a backup that a
     * client before 0.6.0 wrote, and for a client's commit in a topic that was never mirrored.
     */
    UNKNOWN,
    CLIENT,
    MIRROR,
    /**
     * The coordinator, which commits offset 0 for a partition that is created after the group
     * subscribed.
     */
    COORDINATOR;

    /** The form in records and messages. It is empty for {@link #UNKNOWN}. */
    public String text() {
        return this == UNKNOWN ? "" : name();
    }

    /**
     * Parses {@link #text}. An author that only a later release knows counts as a client, so that
     * no mirror replaces its offsets.
     */
    public static OffsetAuthor parse(String text) {
        return switch (text) {
            case "" -> UNKNOWN;
            case "MIRROR" -> MIRROR;
            case "COORDINATOR" -> COORDINATOR;
            default -> CLIENT;
        };
    }

    /**
     * Returns the author to store, which is {@link #UNKNOWN} if this {@code metadata.version}
     * cannot store authors.
     */
    public OffsetAuthor storedAt(int metadataVersion) {
        return Capability.OFFSET_AUTHORS.isSupportedAt(metadataVersion) ? this : UNKNOWN;
    }
}
