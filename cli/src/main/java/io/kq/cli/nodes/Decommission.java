package io.kq.cli.nodes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.files.ReassignmentFile;
import io.kq.cli.nodes.NodeDecommissionCommand.Options;
import io.kq.cli.partitions.BrokerIds;
import io.kq.cli.partitions.MoveWatch;
import io.kq.cli.partitions.PartitionLookup;
import io.kq.cli.partitions.Reassignments;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.NodeState;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Empties nodes and has them forgotten. All that was begun is in the metadata, so that a later run
 * finds it. The node is drained only when it is empty: a drained one is not in sync, and until its
 * replacements are, its copies count. The command's thread.
 */
final class Decommission {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final Session session;
    private final List<Integer> nodes;
    private final Options options;
    private int moved;
    private int total;

    Decommission(Session session, List<Integer> nodes, Options options) {
        this.session = session;
        this.nodes = nodes;
        this.options = options;
    }

    void run(ClusterDescription cluster) {
        SortedMap<TopicPartition, List<Integer>> plan = plan();
        if (options.dryRun) {
            session.terminal().println(ReassignmentFile.write(plan));
            session.notice(
                    "Dry run: nothing changed. "
                            + PartitionLookup.count(plan.size())
                            + " would be moved.");
            return;
        }
        requireSources();
        requireTargets(plan, cluster);
        nodes.forEach(node -> NodeArgument.voteWarning(node, cluster).ifPresent(session::notice));
        if (!plan.isEmpty()) {
            Confirmation.require(session, question(plan.size()), "Nothing was moved.");
        }
        excludeFromBalancing();
        boolean drained = false;
        while (!isStopped()) {
            SortedMap<TopicPartition, List<Integer>> moving = next();
            if (!moving.isEmpty()) {
                new MoveWatch(session, moved, total).await(moving);
                moved += moving.size();
            } else if (drained || running().isEmpty()) {
                finish();
                return;
            } else {
                // From now on nothing new comes; what came until now is moved too.
                running().forEach(node -> session.await(session.admin().drainBroker(node, false)));
                drained = true;
            }
        }
    }

    /** The balancer would otherwise refill the nodes as they empty. */
    private void excludeFromBalancing() {
        try {
            session.await(session.admin().alterBalance(BalanceCommand.exclude(nodes)));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.UPGRADE_NEEDED && e.code() != ErrorCode.UNSUPPORTED) {
                throw e;
            }
            session.trace("the cluster has no balancer: " + e.getMessage());
        }
    }

    private String question(int partitions) {
        return "Move "
                + PartitionLookup.count(partitions)
                + (nodes.size() == 1 ? " off node " : " off nodes ")
                + BrokerIds.text(nodes)
                + (nodes.size() == 1 ? " and unregister it?" : " and unregister them?");
    }

    private boolean isStopped() {
        return session.terminal().interrupts().requested();
    }

    private SortedMap<TopicPartition, List<Integer>> plan() {
        PlacementWish wish = new PlacementWish(List.of(), List.of(), nodes, false, 0);
        try {
            return session.await(session.admin().planReassignments(wish));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.INSUFFICIENT_BROKERS) {
                throw e;
            }
            throw CommandFailure.from(e)
                    .next("add a node first")
                    .next("or lower the replication factor with kq reassign --replication-factor");
        }
    }

    /** Nobody could copy a partition that nobody leads: it would be waited for without an end. */
    private void requireSources() {
        SortedMap<TopicPartition, PartitionDescription> stuck =
                PartitionLookup.describeAll(
                        session, p -> p.leader() < 0 && !Collections.disjoint(p.replicas(), nodes));
        if (!stuck.isEmpty()) {
            throw CommandFailure.of(
                            ErrorCode.NO_LEADER,
                            "No leader for "
                                    + PartitionLookup.names(stuck.keySet())
                                    + ": there is no replica to copy from. Nothing was moved.")
                    .withExitCode(ExitCode.PRECONDITION)
                    .next(
                            "start the brokers that have them (kq topics --describe"
                                    + " --unavailable-partitions -o wide)")
                    .next(
                            "or accept data loss: kq leaders --elect --election-type unclean, kq"
                                    + " topics --delete");
        }
    }

    /** A node that is drained or down is never in sync: that would be waited for without an end. */
    private void requireTargets(
            SortedMap<TopicPartition, List<Integer>> plan, ClusterDescription cluster) {
        SortedMap<TopicPartition, PartitionDescription> now =
                PartitionLookup.describeTopicsOf(session, plan.keySet());
        for (BrokerDescription broker : cluster.brokers()) {
            List<TopicPartition> waiting =
                    plan.entrySet().stream()
                            .filter(move -> move.getValue().contains(broker.id()))
                            .map(Map.Entry::getKey)
                            .filter(id -> !isOn(broker.id(), now.get(id)))
                            .toList();
            if (broker.state() != NodeState.UP && !waiting.isEmpty()) {
                throw CommandFailure.of(
                                ErrorCode.INSUFFICIENT_BROKERS,
                                "Only node "
                                        + broker.id()
                                        + " could take "
                                        + PartitionLookup.names(waiting)
                                        + ", and it is "
                                        + (broker.up() ? "drained" : "down")
                                        + ". Nothing was moved.")
                        .withExitCode(ExitCode.PRECONDITION)
                        .next(
                                broker.up()
                                        ? "kq node undrain " + broker.id()
                                        : "start node " + broker.id())
                        .next("or add a node first");
            }
        }
    }

    private static boolean isOn(int broker, @Nullable PartitionDescription partition) {
        return partition != null && partition.replicas().contains(broker);
    }

    /** What an earlier run began; else some of what is left, which is begun. Empty: it is empty. */
    private SortedMap<TopicPartition, List<Integer>> next() {
        SortedMap<TopicPartition, List<Integer>> begun = leaving();
        if (!begun.isEmpty()) {
            total = moved + begun.size() + plan().size();
            return begun;
        }
        Reassignments reassignments = new Reassignments(session, true);
        return reassignments.planned(
                this::plan,
                left -> {
                    total = moved + left.size();
                    SortedMap<TopicPartition, List<Integer>> some = new TreeMap<>();
                    left.entrySet().stream()
                            .limit(options.parallel)
                            .forEach(move -> some.put(move.getKey(), move.getValue()));
                    reassignments.begin(some, false);
                    return some;
                });
    }

    /** What is being moved off it, with the replicas that it will have. */
    private SortedMap<TopicPartition, List<Integer>> leaving() {
        SortedMap<TopicPartition, List<Integer>> leaving = new TreeMap<>();
        for (ReassignmentDescription each : session.await(session.admin().listReassignments())) {
            if (!Collections.disjoint(each.removing(), nodes)) {
                leaving.put(
                        each.partition(),
                        each.replicas().stream()
                                .filter(id -> !each.removing().contains(id))
                                .toList());
            }
        }
        return leaving;
    }

    /** Those of the nodes that are up now. */
    private List<Integer> running() {
        List<BrokerDescription> brokers =
                session.await(session.admin().describeCluster()).brokers();
        return nodes.stream().filter(node -> broker(node, brokers).up()).toList();
    }

    private static BrokerDescription broker(int node, List<BrokerDescription> brokers) {
        return brokers.stream()
                .filter(broker -> broker.id() == node)
                .findFirst()
                .orElseThrow(() ->
                        CommandFailure.of(
                                ErrorCode.BROKER_NOT_FOUND,
                                "Node " + node + " was unregistered by another client."));
    }

    private void finish() {
        if (options.waitStop) {
            running()
                    .forEach(node ->
                            session.notice(
                                    "Node "
                                            + node
                                            + " has no replicas left: stop its process"
                                            + " now."));
            while (!isStopped() && !running().isEmpty()) {
                session.terminal().interrupts().pause(LOOK_EVERY);
            }
        }
        List<Integer> gone = new ArrayList<>(nodes);
        gone.removeAll(isStopped() ? nodes : running());
        gone.forEach(node -> NodeUnregisterCommand.unregister(session, node));
        if (session.format().isJson()) {
            printJson(gone);
            return;
        }
        for (int node : nodes) {
            session.terminal()
                    .println(
                            gone.contains(node)
                                    ? "Node " + node + " is empty and unregistered."
                                    : "Node "
                                            + node
                                            + " is empty. Stop its process, then: kq node"
                                            + " unregister "
                                            + node);
        }
    }

    private void printJson(List<Integer> unregistered) {
        JsonText json = new JsonText();
        json.beginObject();
        if (nodes.size() == 1) {
            json.name("node").value(nodes.get(0));
        } else {
            json.name("nodes").numbers(nodes).name("unregisteredNodes").numbers(unregistered);
        }
        json.name("moved").value(moved);
        json.name("unregistered").value(unregistered.size() == nodes.size());
        session.terminal().println(json.endObject().toString());
    }
}
