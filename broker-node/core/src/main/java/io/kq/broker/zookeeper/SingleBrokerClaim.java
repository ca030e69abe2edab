package io.kq.broker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.broker.zookeeper.ZooKeeperSession.Lifetime;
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
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one broker of a ZooKeeper bootstrap a single-node cluster. Settings cannot decide that: a
 * single broker and each of three can have the same. The claim is persistent, so that a second
 * broker is also refused while the first is down, and its owner renews it, because ZooKeeper often
 * has no volume.
 *
 * <p>A broker with the owner's identity and a new volume takes the claim over, unless an ephemeral
 * znode shows that the owner still runs.
 */
public final class SingleBrokerClaim {
    private static final Logger log = LoggerFactory.getLogger(SingleBrokerClaim.class);

    /**
     * The image's {@code zookeeper-server-start} creates it: ZooKeeper would serve only this
     * container.
     */
    private static final Path EMBEDDED_MARKER = Path.of("/tmp/kq-embedded-zookeeper");

    /**
     * Marks a second broker, which a restart policy would otherwise let in while the first
     * restarts.
     */
    private static final String REFUSED_FILE = "zookeeper-refused";

    private static final String OWNER_RUNS =
            "a broker with another data directory is running, so this one would form a second"
                    + " cluster";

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

    /** Also the heartbeat of the session. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);

    private final ZooKeeperBroker broker;
    private final Path refusedFile;
    private final Clock clock;
    private final String host;
    private final int port;
    private final String chroot;
    private final String owner;

    /** Passes from the main thread to that of {@link #keep}. */
    private ZooKeeperSession session = new ZooKeeperSession();

    /** Creates the owner's file in the data directory if it is missing. */
    public SingleBrokerClaim(ZooKeeperBroker broker, Path dataDirectory, Clock clock) {
        this.broker = broker;
        this.clock = clock;
        this.refusedFile = dataDirectory.resolve(REFUSED_FILE);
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
     * @return false if the ZooKeeper service seems to have been removed or was meant to run in this
     *     container, and this broker may start without the claim
     * @throws StartRefusedException there is another broker, or ZooKeeper cannot tell
     */
    public boolean acquire() {
        long start = clock.nanoTime();
        while (true) {
            if (isEmbedded()) {
                return false;
            }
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
                throw obstacle.get().equals(OWNER_RUNS)
                        ? refusedAsSecond(OWNER_RUNS)
                        : refused(broker, obstacle.get());
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private boolean isEmbedded() {
        return host.matches("localhost|127\\.0\\.0\\.1") && Files.exists(EMBEDDED_MARKER);
    }

    /**
     * Holds the claim until the process ends.
     *
     * @param isAcquired the result of {@link #acquire}; if false, ZooKeeper may only be late
     * @param lost has to stop the node, which has started without the claim and cannot get it
     */
    public void keep(boolean isAcquired, Consumer<StartRefusedException> lost) {
        Runnable keeper =
                () -> {
                    try {
                        if (!isAcquired) {
                            acquireLate();
                        }
                        renew();
                    } catch (StartRefusedException refused) {
                        lost.accept(refused);
                    }
                };
        if (!isEmbedded()) {
            Threads.named("kq-zookeeper").newThread(keeper).start();
        }
    }

    private void acquireLate() {
        while (true) {
            Optional<String> obstacle = tryClaim(new InetSocketAddress(host, port));
            if (obstacle.isEmpty()) {
                return;
            }
            if (obstacle.get().equals(OWNER_RUNS)) {
                throw refusedAsSecond(OWNER_RUNS);
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    /** Never stops the node: it had the claim first, so it has the data. */
    private void renew() {
        while (true) {
            LockSupport.parkNanos(RENEWAL_INTERVAL.toNanos());
            try {
                var _ = tryClaim(new InetSocketAddress(host, port));
            } catch (StartRefusedException refused) {
                log.error(
                        "Failed to keep the claim in ZooKeeper: another broker has formed a second"
                                + " cluster");
                return;
            }
        }
    }

    /** Empty on success; otherwise an obstacle that may pass. */
    private Optional<String> tryClaim(InetSocketAddress server) {
        try {
            if (!session.isConnected()) {
                session.connect(server);
            }
            if (session.childCount(chroot + "/brokers/ids") > 0) {
                return Optional.of(
                        "this ZooKeeper has running Kafka brokers, which kq cannot join");
            }
            return claim() ? Optional.empty() : Optional.of(OWNER_RUNS);
        } catch (IOException e) {
            session.close();
            session = new ZooKeeperSession();
            return Optional.of("cannot ask ZooKeeper whether it has other brokers (" + e + ")");
        }
    }

    /** False while the session of another owner with this identity lasts. */
    private boolean claim() throws IOException {
        // Beside the chroot, which may not exist.
        String path = "/kq-single-broker" + URLEncoder.encode(chroot, UTF_8);
        boolean isOwner = session.createIfAbsent(path, owner, Lifetime.PERSISTENT).equals(owner);
        if (!isOwner
                && (Files.exists(refusedFile)
                        || !session.read(path + "/identity").equals(broker.identity()))) {
            throw refusedAsSecond(
                    "another broker has started alone (znode "
                            + path
                            + "), so this one would form a second cluster");
        }
        if (!isOwner) {
            if (!Set.of("", owner).contains(session.read(path + "/running"))) {
                return false;
            }
            // An owner that has restarted recreates the znode when its previous session expires.
            LockSupport.parkNanos(RENEWAL_INTERVAL.multipliedBy(2).toNanos());
        }
        if (!session.createIfAbsent(path + "/running", owner, Lifetime.EPHEMERAL).equals(owner)) {
            return false;
        }
        session.put(path, owner);
        session.put(path + "/identity", broker.identity());
        return true;
    }

    private StartRefusedException refusedAsSecond(String why) {
        try {
            Files.writeString(refusedFile, "");
        } catch (IOException e) {
            log.warn("Failed to write {}: {}", refusedFile, FileProblem.of(e));
        }
        return refused(broker, why);
    }

    private static StartRefusedException refused(ZooKeeperBroker broker, String why) {
        return StartRefusedException.config(
                "UNRESOLVED_CONFIG",
                broker.connect() + ": " + why,
                "for a single broker, remove this setting. For several, give each an id, a new"
                        + " volume and KQ_CONF_METADATA_PEERS (docs/deploy/containers.md)");
    }
}
