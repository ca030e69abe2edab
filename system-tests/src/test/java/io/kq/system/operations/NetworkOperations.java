package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.driver.Progress;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Dropped packets and reset connections, in the run's own network namespace. All nodes have the
 * loopback address, so a connection is known by its port and by the group id of the process that
 * opened it.
 */
record NetworkOperations(ClusterUnderLoad load, Shell shell) {
    private static final int FIRST_GROUP_ID = 61_000;
    private static final String RAFT = "metadata.listener";
    private static final String NODE = "advertised.node.listener";
    private static final AtomicInteger MARKS = new AtomicInteger();
    private static final int RESETS = 30;
    private static final Duration RESET_INTERVAL = Duration.ofMillis(300);

    /** Longer than a follower may lag. */
    private static final Duration HOLD = Duration.ofSeconds(12);

    /** A stand-in for the distribution, which starts the node under its own group id. */
    static Path launcherOf(NodeProcess node, Path distribution, Path directory) throws IOException {
        Path home = directory.resolve("launcher-" + node.id());
        Path script = Files.createDirectories(home.resolve("bin")).resolve("kq");
        Files.createSymbolicLink(home.resolve("distribution"), distribution.toAbsolutePath());
        Files.writeString(
                script,
                "#!/bin/sh\nexec setpriv --clear-groups --regid "
                        + groupId(node)
                        + " \"${0%/*}/../distribution/bin/kq\" \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return home;
    }

    private static int groupId(NodeProcess node) {
        return FIRST_GROUP_ID + node.id();
    }

    void resetRaft() {
        reset("resets of the Raft connections", ports(load.cluster().nodes(), RAFT));
    }

    void resetAll() {
        reset("resets of all connections", ports(load.cluster().nodes(), RAFT, NODE, "listeners"));
    }

    private void reset(String name, List<String> ports) {
        load.begin(name);
        String filter =
                ports.stream().map(port -> "sport = :" + port).collect(Collectors.joining(" or "));
        long count = 0;
        for (int i = 0; i < RESETS; i++) {
            count +=
                    Host.output(shell, "ss -KHtn state established '( " + filter + " )'")
                            .lines()
                            .count();
            Progress.await(RESET_INTERVAL, () -> false);
        }
        assertThat(count).as("connections that were reset").isPositive();
        load.tookEffect(count + " connections were reset");
    }

    void isolate(Roles roles) {
        load.begin("isolation", roles.victim());
        String links =
                between(roles.victim(), roles.second()) + between(roles.victim(), roles.third());
        drop(links, 100, () -> load.awaitFailover(roles.victim()));
    }

    void cutPair(Roles roles) {
        load.begin("cut from node " + roles.second().id(), roles.victim());
        drop(between(roles.victim(), roles.second()), 100, NetworkOperations::hold);
    }

    void cutInbound(Roles roles) {
        load.begin("inbound cut", roles.victim());
        drop(
                link(roles.second(), roles.victim()) + link(roles.third(), roles.victim()),
                100,
                () -> load.awaitFailover(roles.victim()));
    }

    void losePackets() {
        load.begin("packet loss");
        drop(into(load.cluster().nodes()), 20, NetworkOperations::hold);
    }

    private static void hold() {
        Progress.await(HOLD, () -> false);
    }

    /** Drops on input, in both directions of the marked connections, so that no sender is told. */
    private void drop(String marking, int percent, Runnable meanwhile) {
        // Connections keep their marks, so each fault uses a new one.
        Host.output(
                shell,
                "nft 'define fault = "
                        + MARKS.incrementAndGet()
                        + "; table inet faults { chain marking { type filter hook output priority"
                        + " 0; "
                        + marking
                        + "}; chain dropping { type filter hook input priority 0; ct mark $fault"
                        + " numgen random mod 100 <= "
                        + (percent - 1)
                        + " counter drop; }; }'");
        meanwhile.run();
        Matcher dropped =
                Pattern.compile("packets ([1-9]\\d*)")
                        .matcher(Host.output(shell, "nft list table inet faults"));
        Host.output(shell, "nft delete table inet faults");
        assertThat(dropped.find()).as("packets were dropped").isTrue();
        load.tookEffect(dropped.group(1) + " packets were dropped");
    }

    private static String between(NodeProcess one, NodeProcess other) {
        return link(one, other) + link(other, one);
    }

    private static String link(NodeProcess from, NodeProcess to) {
        return "meta skgid " + groupId(from) + " " + into(List.of(to));
    }

    private static String into(List<NodeProcess> nodes) {
        return "tcp dport { "
                + String.join(", ", ports(nodes, RAFT, NODE))
                + " } ct mark set $fault; ";
    }

    private static List<String> ports(List<NodeProcess> nodes, String... listeners) {
        return nodes.stream()
                .flatMap(
                        node ->
                                Stream.of(listeners)
                                        .map(key -> Objects.requireNonNull(node.setting(key))))
                .map(address -> address.substring(address.indexOf(':') + 1))
                .toList();
    }
}
