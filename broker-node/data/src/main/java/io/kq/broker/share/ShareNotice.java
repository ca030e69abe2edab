package io.kq.broker.share;

/**
 * What health reports of a share partition that still delivers.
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
