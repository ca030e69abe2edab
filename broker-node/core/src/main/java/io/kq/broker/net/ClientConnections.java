package io.kq.broker.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.Settings;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the connections of clients, all together and from each address, so that none can take all
 * files and memory of the node. Any thread.
 */
public final class ClientConnections implements ConnectionGate {

    private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);

    private static final int TOTAL_DEFAULT = 10_000;

    /** Whoever comes again and again must not fill the log. */
    private static final long LOG_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final int totalMax;
    private final int perAddressMax;
    private final Clock clock;
    private final AtomicInteger total = new AtomicInteger();
    private final Map<String, Integer> byAddress = new ConcurrentHashMap<>();
    private final LongAdder refused = new LongAdder();
    private final AtomicLong quietUntilNanos;

    /** None yet. */
    public ClientConnections(int totalMax, int perAddressMax, Clock clock) {
        this.totalMax = totalMax;
        this.perAddressMax = perAddressMax;
        this.clock = clock;
        this.quietUntilNanos = new AtomicLong(clock.nanoTime());
    }

    /** With the bounds that were set, or what the machine can bear. */
    public static ClientConnections of(Settings settings, Clock clock) {
        int total = settings.find(BoundKeys.MAX_CONNECTIONS).orElseGet(() -> bearable(filesMax()));
        int perAddress =
                settings.find(BoundKeys.MAX_CONNECTIONS_PER_IP).orElse(Math.max(1, total / 2));
        return new ClientConnections(total, perAddress, clock);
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
        if (ofAddress <= perAddressMax && all <= totalMax) {
            return Optional.empty();
        }
        closed(from);
        refused.increment();
        String reason =
                ofAddress > perAddressMax
                        ? "too many connections from "
                                + address
                                + " (max.connections.per.ip="
                                + perAddressMax
                                + ")"
                        : "too many connections (max.connections=" + totalMax + ")";
        tell(reason);
        return Optional.of(reason);
    }

    private void tell(String reason) {
        long now = clock.nanoTime();
        long until = quietUntilNanos.get();
        if (now - until >= 0 && quietUntilNanos.compareAndSet(until, now + LOG_PAUSE_NANOS)) {
            LOG.warn("Rejecting client connections: {} refused={}", reason, refused.sum());
        }
    }

    @Override
    public void closed(SocketAddress from) {
        total.decrementAndGet();
        byAddress.computeIfPresent(address(from), (a, count) -> count == 1 ? null : count - 1);
    }

    private static String address(SocketAddress from) {
        return from instanceof InetSocketAddress inet && inet.getAddress() != null
                ? inet.getAddress().getHostAddress()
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

    public Usage usage() {
        return new Usage(total.get(), totalMax);
    }

    public Usage usageOfBusiestAddress() {
        return new Usage(byAddress.values().stream().reduce(0, Math::max), perAddressMax);
    }
}
