package io.kq.broker.request.share;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The members whose sessions on this node closed while they held records. Kafka's consumer closes
 * its session at a broker only once its fetch there has ended, so other brokers can still deliver
 * to a member that will never acknowledge again. Any thread.
 */
final class ClosingMembers {

    /** The default timeout of a Kafka consumer's {@code close()}. */
    private static final long CLOSE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final int COUNT_MAX = 256;

    /** When each member's session closed, the oldest first. */
    private final Map<ShareSessions.Key, Long> closedNanos = new LinkedHashMap<>();

    synchronized void add(ShareSessions.Key member, long nowNanos) {
        closedNanos.remove(member);
        closedNanos.put(member, nowNanos);
        if (closedNanos.size() > COUNT_MAX) {
            closedNanos.remove(closedNanos.keySet().iterator().next());
        }
    }

    /** Forgets a member that has opened a session again. */
    synchronized void remove(ShareSessions.Key member) {
        closedNanos.remove(member);
    }

    synchronized boolean contains(ShareSessions.Key member, long nowNanos) {
        Long closed = closedNanos.get(member);
        return closed != null && nowNanos - closed < CLOSE_NANOS;
    }
}
