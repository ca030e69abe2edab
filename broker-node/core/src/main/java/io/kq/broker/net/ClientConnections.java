package io.kq.broker.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.HostLimits;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.Settings;
import io.kq.metadata.image.QuotasImage;
import io.kq.protocol.acl.Hosts;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.rpc.netty.ConnectionGate;
import io.kq.runtime.Clock;
import io.kq.runtime.Usage;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the connections of clients, all together and from each address, so that none can take all
 * files and memory of the node, and the rates at which they connect. Other nodes use the node port,
 * which has no such limits. Any thread.
 */
public final class ClientConnections implements ConnectionGate {

    private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);

    private static final int TOTAL_DEFAULT = 10_000;

    /** Whoever comes again and again must not fill the log. */
    private static final long LOG_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final int totalMax;
    private volatile int perAddressMax;
    private volatile Map<String, Integer> overrides = Map.of();
    private volatile Supplier<QuotasImage> quotas = () -> QuotasImage.EMPTY;
    private final ConnectionRates rates;
    private final Clock clock;
    private final AtomicInteger total = new AtomicInteger();
    private final Map<String, Integer> byAddress = new ConcurrentHashMap<>();
    private final LongAdder refused = new LongAdder();
    private final LongAdder delayed = new LongAdder();
    private final AtomicLong quietUntilNanos;

    /** None yet. */
    public ClientConnections(int totalMax, int perAddressMax, Clock clock) {
        this.totalMax = totalMax;
        this.perAddressMax = perAddressMax;
        this.clock = clock;
        this.quietUntilNanos = new AtomicLong(clock.nanoTime());
        this.rates = new ConnectionRates(clock.nanoTime());
    }

    /** With the bounds that were set, or what the machine can bear. */
    public static ClientConnections of(Settings settings, Clock clock) {
        int total = settings.find(BoundKeys.MAX_CONNECTIONS).orElseGet(() -> bearable(filesMax()));
        ClientConnections connections = new ClientConnections(total, total, clock);
        connections.apply(settings, overrides(settings).resolve());
        for (ConfigKey<?> key : settings.all().keySet()) {
            key.listener().ifPresent(name -> connections.limitListener(name, settings));
        }
        return connections;
    }

    private static HostLimits overrides(Settings settings) {
        return settings.find(BoundKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES)
                .orElse(new HostLimits(Map.of()));
    }

    private void limitListener(String name, Settings settings) {
        settings.find(BoundKeys.MAX_CONNECTION_CREATION_RATE.forListener(name))
                .ifPresent(rate -> rates.limitListener(name, rate, clock.nanoTime()));
    }

    private void apply(Settings settings, Map<String, Integer> resolvedOverrides) {
        overrides = resolvedOverrides;
        perAddressMax =
                settings.find(BoundKeys.MAX_CONNECTIONS_PER_IP).orElse(Math.max(1, totalMax / 2));
        rates.limitNode(settings.find(BoundKeys.MAX_CONNECTION_CREATION_RATE), clock.nanoTime());
    }

    /** Applies changes of the settings, and the quotas of IP addresses, from now on. Once. */
    public void follow(LiveSettings settings, Supplier<QuotasImage> newestQuotas) {
        quotas = newestQuotas;
        HostLimits started = overrides(settings.started());
        Map<String, Integer> resolved = overrides;
        // Only the started value can have names, which must not be resolved on this thread.
        settings.follow(now ->
                apply(now, overrides(now).equals(started) ? resolved : overrides(now).byHost()));
    }

    /** The gate of one client listener, which also applies the rates. */
    public ConnectionGate on(String listener) {
        return new ListenerGate(listener);
    }

    private final class ListenerGate implements ConnectionGate {
        private final String listener;

        ListenerGate(String listener) {
            this.listener = listener;
        }

        @Override
        public long acceptDelayNanos() {
            long delayNanos = rates.acceptDelayNanos(listener, clock.nanoTime());
            if (delayNanos > 0) {
                delayed.increment();
                warn(
                        "Delaying client connections to listener "
                                + listener
                                + " (max.connection.creation.rate)");
            }
            return delayNanos;
        }

        @Override
        public Optional<String> admit(SocketAddress from) {
            String address = address(from);
            return rates.exceededQuota(listener, address, quotas.get(), clock.nanoTime())
                    .map(quota ->
                            reject(
                                    "too many new connections from "
                                            + address
                                            + " (connection_creation_rate="
                                            + Quota.text(quota)
                                            + ")"))
                    .or(() -> ClientConnections.this.admit(from));
        }

        @Override
        public long rejectionDelayNanos(SocketAddress from) {
            return rates.rejectionDelayNanos(address(from), clock.nanoTime());
        }

        @Override
        public void closed(SocketAddress from) {
            ClientConnections.this.closed(from);
        }
    }

    private static int bearable(long filesMax) {
        return (int) Math.max(1, Math.min(TOTAL_DEFAULT, filesMax / 2));
    }

    private static long filesMax() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    @Override
    public Optional<String> admit(SocketAddress from) {
        String address = address(from);
        int ofAddress = byAddress.merge(address, 1, Integer::sum);
        int all = total.incrementAndGet();
        Integer override = overrides.get(address);
        int addressMax = override == null ? perAddressMax : override;
        if (ofAddress <= addressMax && all <= totalMax) {
            return Optional.empty();
        }
        closed(from);
        if (ofAddress <= addressMax) {
            return Optional.of(reject("too many connections (max.connections=" + totalMax + ")"));
        }
        String limit =
                override == null
                        ? "max.connections.per.ip=" + addressMax
                        : "max.connections.per.ip.overrides allows " + addressMax;
        return Optional.of(reject("too many connections from " + address + " (" + limit + ")"));
    }

    private String reject(String reason) {
        refused.increment();
        warn("Rejecting client connections: " + reason + " refused=" + refused.sum());
        return reason;
    }

    private void warn(String message) {
        long now = clock.nanoTime();
        long until = quietUntilNanos.get();
        if (now - until >= 0 && quietUntilNanos.compareAndSet(until, now + LOG_PAUSE_NANOS)) {
            LOG.warn("{}", message);
        }
    }

    @Override
    public void closed(SocketAddress from) {
        total.decrementAndGet();
        byAddress.computeIfPresent(address(from), (a, count) -> count == 1 ? null : count - 1);
    }

    private static String address(SocketAddress from) {
        return from instanceof InetSocketAddress inet && inet.getAddress() != null
                ? Hosts.ofClient(inet.getAddress().getHostAddress())
                : String.valueOf(from);
    }

    /** Those that are open now. */
    public int count() {
        return total.get();
    }

    /** Those that were not let in since the start. */
    public long refusedCount() {
        return refused.sum();
    }

    /** Those that waited for {@code max.connection.creation.rate} since the start. */
    public long delayedCount() {
        return delayed.sum();
    }

    public Usage usage() {
        return new Usage(total.get(), totalMax);
    }

    /** Leaves out the overrides: a host that the operator restricts is no fault of the node. */
    public Usage usageOfBusiestAddress() {
        int busiest =
                byAddress.entrySet().stream()
                        .filter(address -> !overrides.containsKey(address.getKey()))
                        .mapToInt(Map.Entry::getValue)
                        .max()
                        .orElse(0);
        int max = perAddressMax;
        return new Usage(busiest, max == 0 ? totalMax : max);
    }
}
