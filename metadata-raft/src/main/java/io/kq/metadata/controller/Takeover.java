package io.kq.metadata.controller;

import io.kq.metadata.image.BrokerImage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the unfenced brokers that have not yet contacted a newly elected controller, and delays
 * their fencing. All brokers reconnect at once after a failover, and with hundreds of them that can
 * take longer than a session timeout. Used only on the controller's event loop.
 */
final class Takeover {

    /**
     * The limit on concurrent probes. Each opens a connection, and competes with the brokers that
     * are reconnecting.
     */
    static final int CONCURRENT_DIALS_MAX = 16;

    private final Set<Integer> awaited = new HashSet<>();
    private final Deque<BrokerImage> undialled = new ArrayDeque<>();
    private final long graceNanos;
    private long graceEndNanos;

    /**
     * Starts waiting for these brokers.
     *
     * @param formerLeaderId the broker to probe first, as the most likely to be dead
     * @param graceNanos how long each broker's first contact delays the fencing of the others
     */
    Takeover(List<BrokerImage> brokers, int formerLeaderId, long graceNanos, long nowNanos) {
        this.graceNanos = graceNanos;
        this.graceEndNanos = nowNanos;
        for (BrokerImage broker : brokers) {
            awaited.add(broker.id());
            if (broker.id() == formerLeaderId) {
                undialled.addFirst(broker);
            } else {
                undialled.addLast(broker);
            }
        }
    }

    /**
     * Records contact from a broker, and extends the grace period of those that are still awaited.
     * Only a broker's first contact extends it, so the period always ends.
     */
    void onContact(int brokerId, long nowNanos) {
        if (awaited.remove(brokerId)) {
            graceEndNanos = nowNanos + graceNanos;
        }
    }

    /**
     * Whether the broker must not be fenced for silence yet, because others are still reconnecting.
     */
    boolean excusesSilence(int brokerId, long nowNanos) {
        return awaited.contains(brokerId) && nowNanos - graceEndNanos < 0;
    }

    /** Returns the next broker that has neither made contact nor been probed. */
    Optional<BrokerImage> nextToDial() {
        BrokerImage next = undialled.poll();
        while (next != null && !awaited.contains(next.id())) {
            next = undialled.poll();
        }
        return Optional.ofNullable(next);
    }
}
