package io.kq.broker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets one broker of a ZooKeeper bootstrap a single-node cluster. Settings cannot decide that: a
 * single broker and each of three can have the same. The claim is persistent, so that a second
 * broker is also refused while the first is down, and every start repeats it, because ZooKeeper
 * often has no volume.
 */
public final class SingleBrokerClaim {
    /** Names the claim's owner. Ids, addresses and host names can repeat or change. */
    private static final String OWNER_FILE = "zookeeper-claim";

    private static final Pattern CONNECT =
            Pattern.compile("(?:\\w+://)?([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?((?:/[^/]+)*)/?");
    private static final int PORT_DEFAULT = 2181;
    private static final int PORT_MAX = 65_535;

    /** Covers ZooKeeper's start, and the session of a Kafka broker that was killed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** Java caches a failed lookup for 10 s. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(12);

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private final ZooKeeperBroker broker;
    private final Clock clock;
    private final String host;
    private final int port;
    private final String chroot;
    private final String owner;

    /** Creates the owner's file in the data directory if it is missing. */
    public SingleBrokerClaim(ZooKeeperBroker broker, Path dataDirectory, Clock clock) {
        this.broker = broker;
        this.clock = clock;
        Matcher connect = CONNECT.matcher(broker.connect().value().strip());
        if (!connect.matches() || port(connect) > PORT_MAX) {
            throw refused(broker, "it is not HOST:PORT");
        }
        host = connect.group(1);
        port = port(connect);
        chroot = connect.group(3);
        owner = owner(dataDirectory);
    }

    private static int port(Matcher connect) {
        return connect.group(2) == null ? PORT_DEFAULT : Integer.parseInt(connect.group(2));
    }

    private static String owner(Path directory) {
        Path file = directory.resolve(OWNER_FILE);
        try {
            if (Files.notExists(file) || Files.size(file) == 0) {
                Files.createDirectories(directory);
                Files.writeString(
                        file,
                        RandomSource.secure().nextUuid().toString(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.SYNC);
            }
            return Files.readString(file);
        } catch (IOException e) {
            throw StartRefusedException.failed(
                    "DATA_DIRECTORY_UNUSABLE",
                    "cannot use " + file + ": " + FileProblem.of(e),
                    "let the container's user write to the data directory");
        }
    }

    /**
     * Blocking.
     *
     * @return false if the ZooKeeper service seems to have been removed, and this broker may start
     *     without the claim
     * @throws StartRefusedException there is another broker, or ZooKeeper cannot tell
     */
    public boolean acquire() {
        long start = clock.nanoTime();
        while (true) {
            long waited = clock.nanoTime() - start;
            InetSocketAddress server = new InetSocketAddress(host, port);
            if (server.isUnresolved() && waited > LOOKUP_TIMEOUT.toNanos()) {
                if (broker.isFirst()) {
                    return false;
                }
                throw refused(broker, "there is no host " + host + " to ask for other brokers");
            }
            Optional<String> obstacle = tryClaim(server);
            if (obstacle.isEmpty()) {
                return true;
            }
            if (waited > TIMEOUT.toNanos()) {
                throw refused(broker, obstacle.get());
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    /** Keeps trying in case ZooKeeper is only late. {@code lost} has to stop the node. */
    public void acquireLater(Consumer<StartRefusedException> lost) {
        Runnable retry =
                () -> {
                    try {
                        while (tryClaim(new InetSocketAddress(host, port)).isPresent()) {
                            LockSupport.parkNanos(RETRY_DELAY.toNanos());
                        }
                    } catch (StartRefusedException refused) {
                        lost.accept(refused);
                    }
                };
        Threads.named("kq-zookeeper").newThread(retry).start();
    }

    /** Empty on success; otherwise an obstacle that may pass. */
    private Optional<String> tryClaim(InetSocketAddress server) {
        try (ZooKeeperSession session = new ZooKeeperSession()) {
            session.connect(server);
            if (session.childCount(chroot + "/brokers/ids") > 0) {
                return Optional.of(
                        "this ZooKeeper has running Kafka brokers, which kq cannot join");
            }
            // Beside the chroot, which may not exist.
            String path = "/kq-single-broker" + URLEncoder.encode(chroot, UTF_8);
            if (!session.createIfAbsent(path, owner).equals(owner)) {
                throw refused(
                        broker,
                        "a broker with another data directory has started alone (znode "
                                + path
                                + "), so this one would form a second cluster");
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot ask ZooKeeper whether it has other brokers (" + e + ")");
        }
    }

    private static StartRefusedException refused(ZooKeeperBroker broker, String why) {
        return StartRefusedException.config(
                "UNRESOLVED_CONFIG",
                broker.connect() + ": " + why,
                "for a single broker, remove this setting. For several, give each an id, a new"
                        + " volume and KQ_CONF_METADATA_PEERS (docs/deploy/containers.md)");
    }
}
