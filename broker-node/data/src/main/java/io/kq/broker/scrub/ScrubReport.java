package io.kq.broker.scrub;

import java.time.Duration;

/**
 * The scrubber's state, for metrics and health.
 *
 * @param passAge since the last full pass ended; before the first, since the scrubber first started
 * @param bytesRead by this process
 * @param damagedCount how many damaged replicas this process has found
 * @param unrepairedCount damaged replicas that stay in service, because their partitions need them
 */
public record ScrubReport(
        Duration passAge,
        boolean overdue,
        long bytesRead,
        long damagedCount,
        int unrepairedCount) {}
