package io.kq.broker.health;

import io.kq.broker.health.NodeReport.Directory;
import io.kq.metadata.controller.Unreachable;
import io.kq.metadata.image.BrokerImage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Findings about single nodes and their data directories. Pure. */
final class NodeFindings {

    private static final String NATIVE_LIBRARY_STEP =
            "make sure that native libraries can load (java.io.tmpdir must be writable and not"
                    + " mounted noexec), then restart node ";

    private NodeFindings() {}

    /** Brokers that are unreachable, down, unresponsive or drained. */
    static List<Finding> ofMembership(HealthFacts facts) {
        List<Finding> findings = new ArrayList<>();
        Map<Integer, Unreachable> unreachable = new HashMap<>();
        facts.reports()
                .values()
                .forEach(report ->
                        report.details().ifPresent(own -> unreachable.putAll(own.unreachable())));
        for (BrokerImage broker : facts.image().allBrokers()) {
            int id = broker.id();
            Unreachable cause = unreachable.get(id);
            if (cause != null) {
                findings.add(unreachable(broker, cause));
            } else if (broker.fenced()) {
                findings.add(down(broker, facts.reports().containsKey(id)));
            } else if (facts.unresponsive().contains(id)) {
                findings.add(
                        Finding.of(
                                FindingKind.BROKER_UNRESPONSIVE,
                                1,
                                name(broker) + " does not answer.",
                                "It has stopped, hangs, or is cut off from node "
                                        + facts.nodeId()
                                        + ". An active controller moves its leaderships when its"
                                        + " session expires.",
                                "check the process and the end of the log of node " + id));
            } else if (broker.shuttingDown()) {
                findings.add(
                        Finding.of(
                                FindingKind.BROKER_DRAINED,
                                1,
                                name(broker) + " is drained.",
                                "It gets no leaderships and joins no ISR.",
                                "kq node undrain " + id + " (unless it is about to be stopped)"));
            }
        }
        findings.addAll(ControllerNodeFindings.of(facts.image()));
        findings.addAll(ListenerFindings.of(facts.image()));
        return findings;
    }

    private static String name(BrokerImage node) {
        return (node.controllerOnly() ? "Controller-only node " : "Broker ") + node.id();
    }

    private static Finding unreachable(BrokerImage broker, Unreachable cause) {
        String address =
                broker.endpoint(BrokerImage.NODE_LISTENER)
                        .map(port -> " at " + port.host() + ":" + port.port())
                        .orElse("");
        boolean port = cause == Unreachable.NODE_PORT;
        return Finding.of(
                FindingKind.NODE_UNREACHABLE,
                1,
                name(broker)
                        + " sends heartbeats, but "
                        + (port
                                ? "other nodes cannot reach it" + address
                                : "it receives no metadata")
                        + ".",
                "The controller keeps it fenced until that is repaired. It leads no partitions and"
                        + " joins no ISR.",
                "check the inbound firewall rules of node "
                        + broker.id()
                        + (port
                                ? ", and its advertised.node.listener"
                                : " for metadata.listener, and the disk of its Raft log"));
    }

    private static Finding down(BrokerImage broker, boolean responds) {
        int id = broker.id();
        return Finding.of(
                FindingKind.BROKER_DOWN,
                1,
                name(broker) + " is down.",
                "It has had no controller session since "
                        + Instant.ofEpochMilli(broker.stateSinceMillis())
                                .truncatedTo(ChronoUnit.SECONDS)
                        + (broker.controllerOnly() ? "." : ". Its replicas are offline."),
                responds
                        ? "node " + id + " runs: wait until it has started, or check its network"
                        : "start node " + id + "; the end of its log says why it stopped",
                "kq node decommission " + id + " (if it will not come back)");
    }

    /** What is wrong with a node by its own account. */
    static List<Finding> of(NodeReport report) {
        int id = report.nodeId();
        List<Finding> findings = new ArrayList<>();
        for (Directory directory : report.directories()) {
            state(id, directory).ifPresent(findings::add);
            if (directory.quarantinedCount() > 0) {
                findings.add(damaged(id, directory));
            }
        }
        report.details()
                .ifPresent(details -> {
                    details.brokenCodecs()
                            .forEach((name, why) -> findings.add(codec(id, name, why)));
                    if (details.openingLogCount() > 0) {
                        findings.add(opening(id, details.openingLogCount()));
                    }
                });
        return findings;
    }

    /** A directory that is not writable cannot create its index either: that is a consequence. */
    private static Optional<Finding> state(int id, Directory directory) {
        String subject = "Data directory " + directory.path() + " of broker " + id;
        return switch (directory.state()) {
            case WRITABLE ->
                    directory.indexMissing() ? Optional.of(index(id, subject)) : Optional.empty();
            case DISK_FULL ->
                    Optional.of(
                            Finding.of(
                                    FindingKind.DIRECTORY_FULL,
                                    1,
                                    subject + " is full.",
                                    "Its partitions reject writes until space is freed. Reads"
                                            + " continue.",
                                    "lower retention.ms of a large topic with kq configs --alter",
                                    "kq cluster brokers -o wide"));
            case FAILED -> Optional.of(failed(id, subject + " failed", directory));
            case OFFLINE -> Optional.of(failed(id, subject + " is offline", directory));
        };
    }

    private static Finding failed(int id, String what, Directory directory) {
        return Finding.of(
                FindingKind.DIRECTORY_FAILED,
                1,
                what + (directory.problem().isEmpty() ? "." : ": " + directory.problem() + "."),
                "Its replicas accept no writes until the node is restarted.",
                "check the disk (dmesg), then restart node " + id,
                "kq cluster brokers -o wide");
    }

    private static Finding index(int id, String subject) {
        return Finding.of(
                FindingKind.INDEX_UNAVAILABLE,
                1,
                subject + " has no RocksDB index.",
                "Reads scan the segments, which is slow. No records are lost.",
                "read the log of node " + id + ": it names the cause",
                NATIVE_LIBRARY_STEP + id);
    }

    private static Finding damaged(int id, Directory directory) {
        return Finding.of(
                FindingKind.REPLICA_DAMAGED,
                directory.quarantinedCount(),
                Phrases.count(directory.quarantinedCount(), "partition", "has", "have")
                        + " damaged data in "
                        + directory.path()
                        + " of broker "
                        + id
                        + ".",
                "A damaged replica is not served. Other replicas are, if there are any.",
                "kq inspect " + directory.path() + " --verify (on that machine)");
    }

    private static Finding codec(int id, String name, String why) {
        return Finding.of(
                FindingKind.CODEC_UNAVAILABLE,
                1,
                "Broker " + id + " cannot load the " + name + " compression codec.",
                "Requests fail wherever it must decompress such batches, for example writes to"
                        + " compacted topics. Cause: "
                        + why,
                NATIVE_LIBRARY_STEP + id);
    }

    private static Finding opening(int id, int count) {
        return Finding.of(
                FindingKind.LOGS_OPENING,
                count,
                "Broker " + id + " is still opening " + count + (count == 1 ? " log." : " logs."),
                "These replicas serve no requests until they are open. Recovery after an unclean"
                        + " shutdown takes longer.",
                "wait before stopping another node; if the number does not shrink, check the disk"
                        + " of node "
                        + id);
    }
}
