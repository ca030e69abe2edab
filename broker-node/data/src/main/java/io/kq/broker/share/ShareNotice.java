package io.kq.broker.share;

/**
 * A health warning about a share partition that still delivers records.
 *
 * @param reason a sentence that names the partition
 */
public record ShareNotice(Kind kind, String reason) {

    /** Each is a health finding. */
    public enum Kind {
        JOBS_AT_RISK,
        JOBS_UNREADABLE,
        LOCKS_INHERITED
    }
}
