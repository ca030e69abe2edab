package io.kq.protocol.mirror;

/**
 * Something that a mirror must remember across controllers. {@link MirrorNotes} defines the keys
 * and values.
 *
 * @param value empty removes the note
 */
public record MirrorNote(String mirror, Kind kind, String key, String value) implements MirrorFact {

    /**
     * The kind of a note. The names are stored, so they must not change. The {@linkplain
     * #isExtended extended} kinds come last.
     */
    public enum Kind {
        /** An ACL or membership that follows the source, or an accepted difference in access. */
        ACL,
        /** The same for a quota. */
        QUOTA,
        /** The same for a group's config. */
        GROUP_CONFIG,
        /** The same for a user's credential. */
        USER,
        /** The mirror has put the schema registry in IMPORT mode, or may replace its versions. */
        REGISTRY,
        /** An ACL that a promotion has added to the source. It is not copied. */
        FENCE,
        /** Why a partition is stopped. */
        STOP,
        /** Records that a copy should have kept, and that the source deleted too early. */
        GAP,
        /**
         * A topic name that has had its cutover. It is not copied again if the topic is deleted
         * here.
         */
        CUTOVER,
        /** A topic of the source whose copy could not be created, or lacks partitions. */
        UNCOPIED,
        /** What a partition lacked at its failover. */
        LOSS,
        /**
         * A partition that keeps deleted records has matched the source, which may not show that
         * later.
         */
        MATCHED,
        /**
         * The offset below which a copy may be compacted: the source's configs were read after
         * those records had arrived.
         */
        COMPACTABLE,
        /** The source's last retention config or log start, for a copy with its own retention. */
        RETENTION,
        /** How access, durability or retention differed from the source's at the last sync. */
        DEVIATION,
        /** Only version 0.5.0 writes and obeys it: a copy's own retention is suspended. */
        STANDBY_HOLD,
        /** Retention and compaction are suspended since a failover, for the same reason. */
        FAILOVER_HOLD,
        /** The source's registry has not been read since a failover. */
        LATE_SCHEMAS;

        /** Whether it needs {@code metadata.version} 9. */
        public boolean isExtended() {
            return compareTo(COMPACTABLE) >= 0;
        }
    }

    /** A note that carries no value beyond its presence. */
    public static MirrorNote flag(String mirror, Kind kind, String key) {
        return new MirrorNote(mirror, kind, key, "true");
    }

    public static MirrorNote removal(String mirror, Kind kind, String key) {
        return new MirrorNote(mirror, kind, key, "");
    }
}
