package io.kq.client.admin;

import java.time.Duration;
import java.util.Optional;

/**
 * The limits that can prevent a scheduled job in a topic from running.
 *
 * @param delayMax retention or compaction may remove a job this long after its timestamp; empty if
 *     they never do
 * @param hasGroup whether a share group that sets {@code share.delivery.delay.ms} reads the topic
 * @param sizeLimited whether the topic has {@code retention.bytes}, which deletes jobs even if they
 *     have not run
 * @param deadLetters whether all those groups copy a job into a dead letter before it is deleted
 */
public record SchedulingLimits(
        Optional<Duration> delayMax, boolean hasGroup, boolean sizeLimited, boolean deadLetters) {}
