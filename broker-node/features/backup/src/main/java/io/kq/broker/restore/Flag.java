package io.kq.broker.restore;

import java.util.Locale;

/** The options without a value of the commands that work on the object store. */
public enum Flag {
    /** Not a dry run. */
    EXECUTE,
    FROM_BUCKET,
    /** Go on although records are lost or set aside. */
    ALLOW_LOSS,
    /** Take the store from an owner that may be running. */
    FORCE,
    READ_ONLY,
    /** Restore every uploaded record, and not a restore point. */
    ALL_RECORDS,
    LIST_POINTS,
    /** Keep the newest group offsets, although they may skip work. */
    LATEST_OFFSETS,
    /** Turn the retention of all tiered topics off. */
    NO_EXPIRY,
    /** Download and check every record. */
    READ_ALL;

    /** As it is typed, such as {@code --allow-loss}. */
    public String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
