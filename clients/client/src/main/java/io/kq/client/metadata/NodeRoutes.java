package io.kq.client.metadata;

import io.kq.runtime.Backoff;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which address serves what a node leads: its own, or, while that does not answer, another node's,
 * which forwards. So a client works through one reachable address (a port-forward, say), and goes
 * straight to the leaders where it can. A writer does not wait for a connection that is long in
 * coming, as one to the former address of a container that was moved: others forward until it is
 * there. An address that failed is left alone for longer each time, but only while there is another
 * one to use: with none left, each is tried again soon, so that a cluster that comes back is found
 * at once however long it was away. On the client's loop.
 */
public final class NodeRoutes {

    private static final Backoff AVOID = Backoff.ofMillis(250, 120_000);

    /** The same where there is nothing else to try. */
    private static final Backoff AVOID_ALONE = Backoff.ofMillis(250, 1_000);

    /** A connection that takes longer is not waited for while another node certainly answers. */
    private static final Duration CONNECT_SOON = Duration.ofMillis(250);

    private record Avoided(int failures, long sinceNanos) {}

    private final ClusterView view;
    private final Clock clock;
    private final Map<NodeAddress, Avoided> avoided = new HashMap<>();

    /** Since when connections are being made. */
    private final Map<NodeAddress, Long> connectingNanos = new HashMap<>();

    public NodeRoutes(ClusterView view, Clock clock) {
        this.view = view;
        this.clock = clock;
    }

    /** The address to use for a node now; null if nothing is to be tried yet. */
    public @Nullable NodeAddress to(int nodeId) {
        NodeAddress own = view.snapshot().nodes().get(nodeId);
        return own != null && works(own) ? own : wayTo(own);
    }

    /** Asked for each partition of a producer, and each time it looks what to send. */
    private boolean works(NodeAddress address) {
        return !connectingNanos.containsKey(address) && !avoided.containsKey(address);
    }

    private @Nullable NodeAddress wayTo(@Nullable NodeAddress own) {
        long nowNanos = clock.nanoTime();
        Set<NodeAddress> ways = new LinkedHashSet<>();
        NodeAddress answers = view.connected();
        if (answers == null || !isLongInComing(own, nowNanos)) {
            addIfKnown(ways, own);
        }
        addIfKnown(ways, answers);
        ways.addAll(view.candidates());
        NodeAddress answering = first(ways, nowNanos, AVOID);
        return answering != null ? answering : first(ways, nowNanos, AVOID_ALONE);
    }

    private static void addIfKnown(Set<NodeAddress> ways, @Nullable NodeAddress address) {
        if (address != null) {
            ways.add(address);
        }
    }

    private @Nullable NodeAddress first(Set<NodeAddress> ways, long nowNanos, Backoff avoid) {
        for (NodeAddress way : ways) {
            if (!isAvoided(way, nowNanos, avoid)) {
                return way;
            }
        }
        return null;
    }

    private boolean isLongInComing(@Nullable NodeAddress address, long nowNanos) {
        Long sinceNanos = connectingNanos.get(address);
        return sinceNanos != null && nowNanos - sinceNanos >= CONNECT_SOON.toNanos();
    }

    /** A connection is being made; {@link #ready} or {@link #failed} follows. */
    public void connecting(NodeAddress address) {
        connectingNanos.put(address, clock.nanoTime());
    }

    /** The connection is there; whether the node answers is not known yet. */
    public void ready(NodeAddress address) {
        connectingNanos.remove(address);
    }

    /** No connection was had: the address is left alone for a while. */
    public void failed(NodeAddress address) {
        connectingNanos.remove(address);
        Avoided before = avoided.get(address);
        int failures = before == null ? 0 : before.failures() + 1;
        avoided.put(address, new Avoided(failures, clock.nanoTime()));
    }

    /** The address answers. */
    public void connected(NodeAddress address) {
        avoided.remove(address);
    }

    private boolean isAvoided(NodeAddress address, long nowNanos, Backoff avoid) {
        Avoided mark = avoided.get(address);
        if (mark == null) {
            return false;
        }
        return nowNanos - mark.sinceNanos() < avoid.delay(mark.failures()).toNanos();
    }
}
