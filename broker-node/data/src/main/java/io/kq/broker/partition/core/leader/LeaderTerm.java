package io.kq.broker.partition.core.leader;

/**
 * The facts of one leader epoch. Only {@code fsync} may change during it.
 *
 * @param nodeId the leader's node id
 * @param leaderEpoch the only epoch whose subscriptions and acknowledgements count
 * @param epochStartOffset the log end when the epoch began
 * @param fsync whether a record counts only once it is synced to disk
 */
public record LeaderTerm(int nodeId, int leaderEpoch, long epochStartOffset, boolean fsync) {}
