package io.kq.metadata.heartbeat;

/**
 * The times that the server sets for the polling members of a group; the protocol lets no client
 * choose them.
 *
 * @param sessionMillis a member is removed after this long without a heartbeat
 * @param intervalMillisMax the heartbeat interval of a member whose assignment is stable
 * @param assignmentIntervalMillis the shortest time between two target assignments
 */
public record MemberTiming(
        int sessionMillis, int intervalMillisMax, int assignmentIntervalMillis) {}
