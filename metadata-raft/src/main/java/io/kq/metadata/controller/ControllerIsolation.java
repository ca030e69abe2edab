package io.kq.metadata.controller;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects that the controller itself is unreachable. The sign is that its peers stop sending
 * heartbeats, but still respond when the controller probes them. Fencing those peers would move
 * every partition to the one node that nobody can reach, so the controller resigns or waits
 * instead. Time is passed in; not thread-safe.
 *
 * <p>The <i>peers</i> are the other unfenced voters or, for a single voter, the unfenced brokers. A
 * peer is <i>silent</i> if it has not called the controller for half a session timeout.
 */
final class ControllerIsolation {

    /**
     * How many silent peers must respond to probes before the controller is sure that it is
     * unreachable. With only one, the fault may be that peer's.
     */
    private static final int PEERS_FOR_CERTAINTY = 2;

    private static final int PROBED_MAX = 4;

    private final long sessionNanos;
    private final long beganNanos;
    private final Map<Integer, Long> contacts = new HashMap<>();

    /** Silent peers that responded to their last probe. */
    private final Set<Integer> responding = new HashSet<>();

    private long lastContactNanos;
    private boolean resigned;
    private long resignedNanos;

    /** True from when it is certain that no node can call the controller until one does. */
    private boolean isolated;

    /**
     * No broker is fenced for silence before this time. All sessions expire while the controller is
     * unreachable, and the nodes need time to reconnect one by one afterwards.
     */
    private long graceEndNanos;

    /** What to do about a session that has expired. */
    enum Response {
        FENCE,
        WAIT,
        /** Transfer the leadership to a voter that {@link #responding} names, and wait. */
        RESIGN
    }

    ControllerIsolation(long sessionNanos, long nowNanos) {
        this.sessionNanos = sessionNanos;
        this.beganNanos = nowNanos;
        this.lastContactNanos = nowNanos;
        this.graceEndNanos = nowNanos;
    }

    /** Another node has called the controller. */
    void onContact(int nodeId, long nowNanos) {
        contacts.put(nodeId, nowNanos);
        responding.remove(nodeId);
        lastContactNanos = nowNanos;
        if (isolated) {
            isolated = false;
            graceEndNanos = nowNanos + Reachability.DOUBT_SESSIONS * sessionNanos;
        }
    }

    /** The peers that should be probed. */
    List<Integer> silent(List<Integer> peers, long nowNanos) {
        return peers.stream().filter(id -> isSilent(id, nowNanos)).limit(PROBED_MAX).toList();
    }

    void onProbed(int nodeId, boolean responded, long nowNanos) {
        if (responded && isSilent(nodeId, nowNanos)) {
            responding.add(nodeId);
        } else {
            responding.remove(nodeId);
        }
    }

    Set<Integer> responding(List<Integer> peers) {
        return peers.stream().filter(responding::contains).collect(Collectors.toSet());
    }

    /**
     * Whether the controller may be unreachable, because no peer has called it recently. This turns
     * false again a few session timeouts after the last call, so that dead peers do not block the
     * controller forever.
     */
    boolean mayBeUnreachable(List<Integer> peers, long nowNanos) {
        return lostContactWithin(peers, Reachability.DOUBT_SESSIONS, nowNanos);
    }

    /**
     * Whether the controller is likely to resign, because its peers respond to probes but none
     * calls it. The resignation itself can be delayed by an election backoff or a failed leadership
     * transfer.
     */
    boolean mayResignSoon(List<Integer> peers, long nowNanos) {
        return !responding(peers).isEmpty()
                && lostContactWithin(peers, Reachability.DEFERRAL_SESSIONS_MAX, nowNanos);
    }

    /**
     * Whether there are peers, none of them has called recently, and the last call was less than
     * {@code sessionsMax} session timeouts ago.
     */
    private boolean lostContactWithin(List<Integer> peers, int sessionsMax, long nowNanos) {
        long sinceNanos = beganNanos;
        for (int id : peers) {
            if (hasRecentContact(id, nowNanos)) {
                return false;
            }
            long contact = contacts.getOrDefault(id, beganNanos);
            sinceNanos = contact - sinceNanos > 0 ? contact : sinceNanos;
        }
        return !peers.isEmpty() && nowNanos - sinceNanos < sessionsMax * sessionNanos;
    }

    /**
     * Decides what to do about an expired session.
     *
     * @param mayResign whether the peers are voters, and the quorum is not slow
     */
    Response onExpiry(List<Integer> peers, boolean mayResign, long nowNanos) {
        int silentButAlive = responding(peers).size();
        if (silentButAlive <= peers.stream().filter(id -> hasRecentContact(id, nowNanos)).count()) {
            return fenceAfterGrace(nowNanos);
        }
        if (resigned && nowNanos - resignedNanos < sessionNanos / 2) {
            return Response.WAIT;
        }
        boolean certain =
                silentButAlive >= PEERS_FOR_CERTAINTY
                        && nowNanos - lastContactNanos > sessionNanos / 2;
        isolated |= certain;
        if (mayResign && (certain || !resigned)) {
            resigned = true;
            resignedNanos = nowNanos;
            return Response.RESIGN;
        }
        return certain ? Response.WAIT : fenceAfterGrace(nowNanos);
    }

    private Response fenceAfterGrace(long nowNanos) {
        return nowNanos - graceEndNanos < 0 ? Response.WAIT : Response.FENCE;
    }

    private boolean hasRecentContact(int nodeId, long nowNanos) {
        return contacts.containsKey(nodeId) && !isSilent(nodeId, nowNanos);
    }

    private boolean isSilent(int nodeId, long nowNanos) {
        return nowNanos - contacts.getOrDefault(nodeId, beganNanos) > sessionNanos / 2;
    }
}
