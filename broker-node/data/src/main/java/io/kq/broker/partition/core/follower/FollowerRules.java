package io.kq.broker.partition.core.follower;

/**
 * The follower's rules that replication protocols have got wrong in the past. Each is replaceable,
 * so that a test can plant the wrong variant and verify that the checker finds it. Production uses
 * {@link #STANDARD}.
 *
 * @param cutsCommitted a planted bug: truncate below the high watermark instead of halting (rule 7)
 */
public record FollowerRules(
        Truncation truncation, ResponseCheck responses, boolean cutsCommitted, ReadableEnd reads) {

    /** The correct rules. */
    public static final FollowerRules STANDARD =
            new FollowerRules(
                    Truncation.BY_EPOCH, ResponseCheck.STRICT, false, ReadableEnd.KNOWN_COMMITTED);
}
