package io.kq.broker;

import io.kq.broker.census.Scans;
import io.kq.broker.membership.BrokerState;
import io.kq.broker.rpc.server.HealthNames;
import io.kq.metadata.MetadataSource.Controller;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the node is ready, for {@code /readyz} and the gRPC health service alike. A node
 * becomes ready once it is an active member and its startup check passes. That is latched: only
 * failed or stalled disks or shutdown make it unready again, not a lost session. An orchestrator
 * that took every node out of service while the quorum is away would make the outage worse. Any
 * thread.
 */
final class NodeHealth {

    private static final Logger log = LoggerFactory.getLogger(NodeHealth.class);

    private static final Duration STARTUP_POLL = Duration.ofMillis(200);

    private final BiConsumer<String, Boolean> publish;
    private final Set<String> failed = new HashSet<>();
    private int directoryCount = 1;
    private boolean active;
    private Optional<String> stalledDirectory = Optional.empty();

    /** What kept the starting node from being ready at the last check. Once empty, stays so. */
    private Optional<String> startupBlocker = Optional.of("still starting");

    private volatile Supplier<Optional<String>> startupCheck = () -> Optional.of("still starting");

    /** {@code publish} is told whether each of {@link HealthNames} is serving. */
    NodeHealth(BiConsumer<String, Boolean> publish) {
        this.publish = publish;
    }

    /** Keeps the node unready until {@code check} returns nothing while the node is active. */
    void awaitStartup(Supplier<Optional<String>> check, Scans scans, EventLoop timers) {
        startupCheck = check;
        pollStartup(scans, timers);
    }

    /** The gRPC health service does not ask: it has to be told when the check passes. */
    private void pollStartup(Scans scans, EventLoop timers) {
        var _ =
                scans.run(this::checkStartup)
                        .exceptionally(NodeHealth::checkFailed)
                        .thenAccept(passed -> {
                            if (!passed) {
                                timers.schedule(STARTUP_POLL, () -> pollStartup(scans, timers));
                            }
                        });
    }

    private static boolean checkFailed(Throwable failure) {
        // A rejection only says that the scan threads are busy or shut down.
        if (!(failure instanceof RejectedException)
                && !Bugs.reportIfBug("Failed to run the startup check", failure)) {
            log.error("The startup check failed; it will run again", failure);
        }
        return false;
    }

    /**
     * Whether the startup check has passed. It may visit all partitions, so it is not for an event
     * loop. It reads the log store, so it runs outside this lock: the store reports failed
     * directories while holding its own.
     */
    boolean checkStartup() {
        synchronized (this) {
            if (startupBlocker.isEmpty() || !active) {
                return startupBlocker.isEmpty();
            }
        }
        Optional<String> blocker = startupCheck.get();
        synchronized (this) {
            if (startupBlocker.isPresent()) {
                startupBlocker = blocker;
                tell();
            }
            return startupBlocker.isEmpty();
        }
    }

    /** Called on the heartbeat loop, so it leaves the startup check to the next poll. */
    synchronized void onState(BrokerState state) {
        switch (state) {
            case ACTIVE -> active = true;
            case DRAINING, STOPPED -> active = false;
            case NO_SESSION, FENCED -> {
                // Latched.
            }
        }
        tell();
    }

    void onController(Controller controller) {
        publish.accept(HealthNames.METADATA, controller.nodeId() >= 0);
    }

    /** So many data directories were opened. */
    synchronized void storage(int opened) {
        directoryCount = opened;
        tell();
    }

    /**
     * A data directory stopped taking writes for good (its own log line says why): reads go on, and
     * so does the process, and the other directories; only with the last one the node takes no more
     * traffic.
     */
    void onDirectoryFailed(String where) {
        boolean last;
        synchronized (this) {
            failed.add(where);
            last = !storageWorks();
            tell();
        }
        // Outside the lock, which the probes and the disk watch need while the log is stuck.
        if (last) {
            log.error(
                    "All data directories have failed; not ready until restarted where={}", where);
        }
    }

    /** The directory for which the node has stepped aside; empty once it has returned. */
    synchronized void onStall(Optional<String> directory) {
        stalledDirectory = directory;
        tell();
    }

    /** Why it should get no traffic; empty: it should. */
    Optional<String> notReady() {
        checkStartup();
        return reason();
    }

    private synchronized Optional<String> reason() {
        if (!storageWorks()) {
            return Optional.of("no data directory is writable");
        }
        if (stalledDirectory.isPresent()) {
            return Optional.of("directory " + stalledDirectory.get() + " has stalled");
        }
        return active ? startupBlocker : Optional.of("not an active member of its cluster");
    }

    private boolean storageWorks() {
        return failed.size() < directoryCount;
    }

    private synchronized void tell() {
        publish.accept(HealthNames.LOG, reason().isEmpty());
    }
}
