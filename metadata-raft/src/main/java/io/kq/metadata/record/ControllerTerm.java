package io.kq.metadata.record;

/**
 * The first metadata batch of a Raft term. A quorum that restarts from older copies of its logs
 * uses term numbers and batch sequences again, but not at the same time.
 */
public record ControllerTerm(long term, long firstSequence, long startedAtMillis) {}
