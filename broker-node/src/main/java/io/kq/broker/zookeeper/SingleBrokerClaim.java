package io.kq.broker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets one broker of a ZooKeeper bootstrap a single-node cluster. Settings cannot decide that: a
 * single broker and each of three can have the same. The claim is persistent, so that a second
 * broker is also refused while the first is down.
 */
public record SingleBrokerClaim(ZooKeeperBroker broker, Clock clock) {
    private static final Pattern CONNECT =
            Pattern.compile("(?:\\w+://)?([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?((?:/[^/]+)*)/?");
    private static final int PORT_DEFAULT = 2181;
    private static final int PORT_MAX = 65_535;

    /** Covers ZooKeeper's start, and the session of a Kafka broker that was killed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** Java caches a failed lookup for 10 s. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(12);

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /**
     * Returns once this broker has the claim. Blocking.
     *
     * @throws StartRefusedException there is another broker, or ZooKeeper cannot tell
     */
    public void require(Consumer<String> notes) {
        Matcher connect = CONNECT.matcher(broker.connect().value().strip());
        if (!connect.matches() || port(connect) > PORT_MAX) {
            throw refused("it is not HOST:PORT");
        }
        notes.accept(
                broker.connect().place() + ": asking ZooKeeper whether this is its only broker");
        long start = clock.nanoTime();
        while (true) {
            long waited = clock.nanoTime() - start;
            InetSocketAddress server = new InetSocketAddress(connect.group(1), port(connect));
            if (server.isUnresolved() && broker.isFirst() && waited > LOOKUP_TIMEOUT.toNanos()) {
                notes.accept(
                        "there is no host "
                                + connect.group(1)
                                + ", so broker "
                                + broker.name()
                                + " starts alone");
                return;
            }
            Optional<String> obstacle = tryClaim(server, connect.group(3));
            if (obstacle.isEmpty()) {
                return;
            }
            if (waited > TIMEOUT.toNanos()) {
                throw refused(obstacle.get());
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private static int port(Matcher connect) {
        return connect.group(2) == null ? PORT_DEFAULT : Integer.parseInt(connect.group(2));
    }

    /** Empty on success; otherwise an obstacle that may pass. */
    private Optional<String> tryClaim(InetSocketAddress server, String chroot) {
        try (ZooKeeperSession session = new ZooKeeperSession()) {
            session.connect(server);
            if (session.childCount(chroot + "/brokers/ids") > 0) {
                return Optional.of(
                        "this ZooKeeper has running Kafka brokers, which kq cannot join");
            }
            // Beside the chroot, which may not exist.
            String path = "/kq-single-broker" + URLEncoder.encode(chroot, UTF_8);
            String owner = session.createIfAbsent(path, broker.name());
            if (!owner.equals(broker.name())) {
                throw refused(
                        "broker "
                                + owner
                                + " already started alone (znode "
                                + path
                                + "), so this one would form a second cluster");
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot ask ZooKeeper whether it has other brokers (" + e + ")");
        }
    }

    private StartRefusedException refused(String why) {
        return StartRefusedException.config(
                "UNRESOLVED_CONFIG",
                broker.connect() + ": " + why,
                "for a single broker, remove this setting. For several, give each an id, a new"
                        + " volume and KQ_CONF_METADATA_PEERS (docs/containers.md)");
    }
}
