package io.kq.broker.share;

/**
 * What can keep a job that is scheduled in a topic from running.
 *
 * @param delayMillisMax a job with a longer delay may be removed before its time; -1: unlimited
 * @param hasGroup whether a share group with delays reads the topic
 * @param sizeLimited whether {@code retention.bytes} may delete a job before it has run
 * @param deadLetters whether all those groups copy a job into a dead letter before it is deleted
 */
public record SchedulingLimits(
        long delayMillisMax, boolean hasGroup, boolean sizeLimited, boolean deadLetters) {}
