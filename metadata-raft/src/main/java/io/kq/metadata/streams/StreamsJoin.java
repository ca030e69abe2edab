package io.kq.metadata.streams;

import java.time.Duration;

/**
 * What a join adds to a streams group besides the member.
 *
 * @param initialDelay how long an empty group waits for more members before it assigns tasks
 */
public record StreamsJoin(Topology topology, Duration initialDelay) {}
