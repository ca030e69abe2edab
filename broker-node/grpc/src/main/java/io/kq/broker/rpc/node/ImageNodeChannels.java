package io.kq.broker.rpc.node;

import com.google.protobuf.MessageLite;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.move.StaleEndpoints;
import io.kq.broker.rpc.CallMultiplexer;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.NodeChannels;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.runtime.Clock;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Channels by the image's endpoints; where the image knows none yet (a voter that has not
 * registered as a broker, or not since it moved), by {@code metadata.peers}. Any thread.
 */
public final class ImageNodeChannels implements NodeChannels, AutoCloseable {

    /**
     * gRPC waits longer and longer between tries to connect, up to minutes. Here somebody asks for
     * the channel because there is something to send, so a try may follow the last one at once.
     */
    private static final Duration REDIAL_INTERVAL = Duration.ofMillis(100);

    /** The shortest that gRPC allows. Only a connection that receives nothing is pinged. */
    private static final Duration PING_INTERVAL = Duration.ofSeconds(10);

    /** Nodes before version 0.4 close a connection that is pinged more often. */
    private static final Duration PING_INTERVAL_BEFORE_0_4 = Duration.ofSeconds(20);

    private static final Duration PING_TIMEOUT_MIN = Duration.ofSeconds(5);

    /** Nobody waits for a connection that was not asked for within this time. */
    private static final Duration DEMAND_GAP_MAX = Duration.ofSeconds(10);

    /** In place of the broker epoch of a node that is fenced or not registered. */
    private static final long DOWN = -1;

    private final MetadataSource metadata;
    private final StaleEndpoints stale;
    private final Map<Integer, HostPort> configured;
    private final EventLoops loops;
    private final Clock clock;
    private final int selfId;
    private final Duration pingTimeout;
    private final ConcurrentHashMap<Key, Entry> entries = new ConcurrentHashMap<>();

    private enum Purpose {
        REQUESTS,
        PROBES,
        DISK_REPORTS
    }

    private record Key(int nodeId, Purpose purpose) {}

    /** When a channel to an unfenced node was first and last asked for without being connected. */
    private record Demand(long firstNanos, long lastNanos) {
        boolean isCurrent(long nowNanos) {
            return nowNanos - lastNanos < DEMAND_GAP_MAX.toNanos();
        }
    }

    /** A node's channel and where it goes. */
    private static final class Entry {
        private final HostPort address;
        private final ManagedChannel channel;
        private final CallMultiplexer multiplexer;
        private volatile long redialledNanos;

        /** The node's broker epoch when the channel was last asked for. */
        private volatile long liveEpoch;

        private volatile @Nullable Demand unmet;

        Entry(
                HostPort address,
                ManagedChannel channel,
                CallMultiplexer multiplexer,
                long liveEpoch,
                long nowNanos) {
            this.address = address;
            this.channel = channel;
            this.multiplexer = multiplexer;
            this.liveEpoch = liveEpoch;
            this.redialledNanos = nowNanos;
        }

        /**
         * Whether the node has moved, or is back since the channel failed. Such a channel fails all
         * calls until it has reconnected, whereas a new one holds them for its first attempt.
         */
        boolean isOutdated(HostPort currentAddress, long currentEpoch) {
            boolean back = currentEpoch != DOWN && currentEpoch != liveEpoch;
            return !address.equals(currentAddress)
                    || (back && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE);
        }
    }

    /**
     * Channels to others and to this node itself.
     *
     * @param self this node's id and where its own node port really is
     * @param sessionTimeout a pause that a broker's session survives must not close its connections
     */
    public ImageNodeChannels(
            MetadataSource metadata,
            StaleEndpoints stale,
            Iterable<Peer> peers,
            Peer self,
            EventLoops loops,
            Clock clock,
            Duration sessionTimeout) {
        this.pingTimeout = Collections.max(List.of(PING_TIMEOUT_MIN, sessionTimeout));
        this.metadata = metadata;
        this.stale = stale;
        this.loops = loops;
        this.clock = clock;
        Map<Integer, HostPort> known = new TreeMap<>();
        peers.forEach(peer -> known.put(peer.nodeId(), peer.address()));
        known.put(self.nodeId(), self.address());
        this.selfId = self.nodeId();
        this.configured = Map.copyOf(known);
    }

    @Override
    public Optional<Channel> toNode(int nodeId) {
        return entry(new Key(nodeId, Purpose.REQUESTS)).map(entry -> entry.channel);
    }

    @Override
    public Optional<Channel> toProbe(int nodeId) {
        return entry(new Key(nodeId, Purpose.PROBES)).map(entry -> entry.channel);
    }

    @Override
    public Optional<Channel> toReportDisks(int nodeId) {
        return entry(new Key(nodeId, Purpose.DISK_REPORTS)).map(entry -> entry.channel);
    }

    @Override
    public <Q extends MessageLite, A> Optional<CompletableFuture<A>> askMultiplexed(
            int nodeId, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        return entry(new Key(nodeId, Purpose.REQUESTS))
                .map(entry -> entry.multiplexer.ask(method, request, timeout));
    }

    private Optional<Entry> entry(Key key) {
        HostPort address = addressOf(key.nodeId());
        if (address == null) {
            return Optional.empty();
        }
        long epoch = liveEpochOf(key.nodeId());
        Entry entry = entries.get(key);
        if (entry == null || entry.isOutdated(address, epoch)) {
            entry = entries.compute(key, (same, old) -> replaced(key, old, address, epoch));
        } else if (entry.liveEpoch != epoch) {
            entry.liveEpoch = epoch;
        }
        redialIfBroken(entry);
        recordDemand(key.nodeId(), entry);
        return Optional.of(entry);
    }

    private boolean lacksConnection(int nodeId, Entry entry) {
        return entry.channel.getState(false) != ConnectivityState.READY
                && metadata.image().isUp(nodeId);
    }

    private void recordDemand(int nodeId, Entry entry) {
        Demand before = entry.unmet;
        if (lacksConnection(nodeId, entry)) {
            long now = clock.nanoTime();
            entry.unmet =
                    new Demand(
                            before != null && before.isCurrent(now) ? before.firstNanos() : now,
                            now);
        } else if (before != null) {
            entry.unmet = null;
        }
    }

    /** The unfenced node that calls have been unable to reach for longest. */
    public Optional<WorkAge> oldestConnect() {
        long now = clock.nanoTime();
        List<WorkAge> ages = new ArrayList<>();
        entries.forEach((key, entry) -> {
            Demand unmet = entry.unmet;
            if (unmet != null && unmet.isCurrent(now) && lacksConnection(key.nodeId(), entry)) {
                ages.add(
                        new WorkAge(
                                "to node " + key.nodeId(),
                                Duration.ofNanos(unmet.lastNanos() - unmet.firstNanos())));
            }
        });
        return ages.stream().reduce(WorkAge::older);
    }

    @Override
    public void close() {
        entries.values().forEach(entry -> entry.channel.shutdownNow());
        entries.clear();
    }

    private @Nullable HostPort addressOf(int nodeId) {
        Optional<HostPort> registered =
                nodeId == selfId ? Optional.empty() : stale.nodeAddress(metadata.image(), nodeId);
        return registered.orElse(configured.get(nodeId));
    }

    private long liveEpochOf(int nodeId) {
        return metadata.image()
                .broker(nodeId)
                .filter(broker -> !broker.fenced())
                .map(BrokerImage::brokerEpoch)
                .orElse(DOWN);
    }

    private Entry replaced(Key key, @Nullable Entry old, HostPort address, long epoch) {
        if (old != null) {
            if (!old.isOutdated(address, epoch)) {
                return old;
            }
            // What still runs on it ends by itself: the node is not there any more.
            old.channel.shutdown();
            old.multiplexer.close();
        }
        ManagedChannel channel = open(address, key.purpose());
        return new Entry(
                address,
                channel,
                new CallMultiplexer(channel, loops.nodeTimers(), clock),
                epoch,
                clock.nanoTime());
    }

    /**
     * Streams have no deadline, and retries use the same connection, so only pings end a half-open
     * one. A connection that is accepted but never answered has no calls yet, and needs them too.
     */
    private ManagedChannel open(HostPort address, Purpose purpose) {
        MetadataImage image = metadata.image();
        boolean olderNodes =
                !image.cluster().id().isEmpty()
                        && !image.cluster().supports(Capability.FREQUENT_PINGS);
        Duration interval = olderNodes ? PING_INTERVAL_BEFORE_0_4 : PING_INTERVAL;
        var builder =
                purpose == Purpose.DISK_REPORTS
                        ? loops.isolatedChannel(address)
                        : loops.channel(address);
        return builder.keepAliveTime(interval.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(pingTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveWithoutCalls(true)
                .build();
    }

    private void redialIfBroken(Entry entry) {
        if (entry.channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            long now = clock.nanoTime();
            if (now - entry.redialledNanos > REDIAL_INTERVAL.toNanos()) {
                entry.redialledNanos = now;
                entry.channel.resetConnectBackoff();
            }
        }
    }
}
