package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Drops and slows packets in the run's own network namespace. All nodes have the loopback address,
 * so a connection is known by its port and by the group id of the process that opened it. The
 * static methods return nftables rules, which select packets by marking them.
 */
record Firewall(Shell shell) {
    static final String RAFT = "metadata.listener";
    static final String NODE = "advertised.node.listener";
    static final String CLIENT = "listeners";

    private static final int FIRST_GROUP_ID = 61_000;
    private static final AtomicInteger MARKS = new AtomicInteger();

    /** Marks the packet too: one that conntrack finds invalid has no connection to mark. */
    private static final String MARK_CONNECTION =
            " meta mark set $fault ct mark set $fault; ct mark $fault meta mark set $fault; ";

    /** Starts a node under its own group id. */
    static String commandPrefix(NodeProcess node) {
        return "setpriv --clear-groups --regid " + groupId(node) + " ";
    }

    private static int groupId(NodeProcess node) {
        return FIRST_GROUP_ID + node.id();
    }

    /** Drops on input, so that no sender is told. Returns the evidence. */
    String drop(String selection, int percent, Runnable meanwhile) {
        return apply(
                        selection,
                        "input",
                        "numgen random mod 100 <= " + (percent - 1) + " counter drop",
                        meanwhile)
                + " packets were dropped";
    }

    /** Limits the packets to 512 kbit/s. Returns the evidence. */
    String throttle(String selection, Runnable meanwhile) {
        Host.output(
                shell,
                "tc qdisc add dev lo root handle 1: htb && tc class add dev lo parent 1: classid"
                        + " 1:1 htb rate 512kbit");
        apply(selection, "postrouting", "counter meta priority set \"1:1\"", meanwhile);
        return count(
                        "overlimits",
                        Host.output(shell, "tc -s class show dev lo && tc qdisc del dev lo root"))
                + " packets were held back";
    }

    private long apply(String selection, String hook, String action, Runnable meanwhile) {
        // Connections keep their marks, so each fault uses a new one.
        Host.output(
                shell,
                String.format(
                        Locale.ROOT,
                        """
                        nft 'define fault = %d; table inet faults {
                          chain selecting { type filter hook output priority 0; %s }
                          chain acting { type filter hook %s priority 0; meta mark $fault %s; }
                        }'
                        """,
                        MARKS.incrementAndGet(),
                        selection,
                        hook,
                        action));
        meanwhile.run();
        return count(
                "packets",
                Host.output(shell, "nft list table inet faults && nft delete table inet faults"));
    }

    private static long count(String counter, String statistics) {
        Matcher positive = Pattern.compile(counter + " ([1-9]\\d*)").matcher(statistics);
        assertThat(positive.find()).as("%s in %s", counter, statistics).isTrue();
        return Long.parseLong(positive.group(1));
    }

    /** Both directions of all connections between two nodes. */
    static String between(NodeProcess one, NodeProcess other) {
        return "meta skgid "
                + groupId(one)
                + " "
                + into(List.of(other), RAFT, NODE)
                + "meta skgid "
                + groupId(other)
                + " "
                + into(List.of(one), RAFT, NODE);
    }

    /** Both directions of the connections that others open to these listeners of a node. */
    static String inbound(NodeProcess node, String... listeners) {
        return "meta skgid != " + groupId(node) + " " + into(List.of(node), listeners);
    }

    static String into(List<NodeProcess> nodes, String... listeners) {
        return "tcp dport { " + String.join(", ", ports(nodes, listeners)) + " }" + MARK_CONNECTION;
    }

    static String sentBy(NodeProcess node) {
        return "meta skgid " + groupId(node) + " meta mark set $fault; ";
    }

    /** Narrows the rules before it. */
    static String unlessSentBy(NodeProcess node) {
        return "meta skgid " + groupId(node) + " meta mark set 0; ";
    }

    static List<String> ports(List<NodeProcess> nodes, String... listeners) {
        return nodes.stream()
                .flatMap(node ->
                        Stream.of(listeners).map(key -> Objects.requireNonNull(node.setting(key))))
                .map(address -> address.substring(address.indexOf(':') + 1))
                .toList();
    }
}
