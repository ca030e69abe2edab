package io.kq.system.operations;

import io.kq.system.faults.queue.QueueRow;
import io.kq.system.faults.transaction.Row;
import java.util.List;
import java.util.stream.Stream;

/** The catalog of all operations. */
final class Operations {
    private static final Operation KILL =
            Operation.of(
                    "kill", "kill -9 of a node", (run, roles) -> run.nodes().kill(roles.victim()));
    private static final Operation PAUSE =
            Operation.of(
                    "pause",
                    "SIGSTOP of a node, until it has successors",
                    (run, roles) -> run.nodes().pause(roles.victim()));
    private static final Operation ISOLATE =
            Operation.of(
                            "isolate",
                            "a node and the others lose all packets to each other",
                            (run, roles) -> run.network().isolate(roles))
                    .needing(Feature.FIREWALL);

    static final List<Operation> PROCESSES =
            List.of(
                    KILL,
                    KILL.onController(),
                    PAUSE,
                    PAUSE.onController(),
                    Operation.of(
                            "restart",
                            "SIGTERM of a node",
                            (run, roles) -> run.nodes().restart(roles.victim())),
                    Operation.of(
                            "rolling-restart",
                            "SIGTERM of each node in turn",
                            (run, roles) -> run.nodes().rollingRestart(roles)),
                    Operation.of(
                            "kill-two",
                            "kill -9 of two nodes; one returns, and then the other",
                            (run, roles) -> run.nodes().killTwo(roles)),
                    Operation.of(
                            "kill-all",
                            "kill -9 of all nodes",
                            (run, roles) -> run.nodes().killAll()));

    static final List<Operation> NETWORK =
            List.of(
                    Operation.of(
                                    "reset-raft",
                                    "the Raft connections are reset again and again",
                                    (run, roles) -> run.network().resetRaft())
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "reset-all",
                                    "the same for all connections of nodes and clients",
                                    (run, roles) -> run.network().resetAll())
                            .needing(Feature.FIREWALL),
                    ISOLATE,
                    ISOLATE.onController(),
                    Operation.of(
                                    "cut-pair",
                                    "two nodes lose all packets to each other",
                                    (run, roles) -> run.network().cutPair(roles))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "cut-inbound",
                                    "nobody reaches the Raft and node ports of a node",
                                    (run, roles) -> run.network().cutInbound(roles))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "packet-loss",
                                    "a fifth of the packets between nodes is lost",
                                    (run, roles) -> run.network().losePackets())
                            .needing(Feature.FIREWALL));

    static final List<Operation> DISKS =
            List.of(
                    Operation.of(
                                    "power-cut",
                                    "a node and its disk lose power",
                                    (run, roles) -> run.volumes().cutPower(List.of(roles.victim())))
                            .needing(Feature.LOOP_DISKS),
                    Operation.of(
                                    "power-cut-all",
                                    "all nodes and disks lose power",
                                    (run, roles) ->
                                            run.volumes().cutPower(run.load().cluster().nodes()))
                            .needing(Feature.LOOP_DISKS, Feature.FSYNC),
                    Operation.of(
                                    "disk-full",
                                    "a disk is filled, and freed again",
                                    (run, roles) -> run.volumes().fill(roles.victim()))
                            .needing(Feature.LOOP_DISKS),
                    Operation.of(
                            "lose-index",
                            "a killed node loses its RocksDB",
                            (run, roles) -> run.disks().loseIndex(roles.victim())));

    static final List<Operation> ROLLBACKS =
            List.of(
                    Operation.of(
                            "restore-volume",
                            "a volume is restored from an older copy",
                            (run, roles) -> run.disks().restoreVolume(roles)),
                    Operation.of(
                            "restore-after-crash",
                            "the same after kill -9 of all nodes",
                            (run, roles) -> run.disks().restoreAfterCrash(roles)),
                    Operation.of(
                            "restore-after-shutdown",
                            "the same for the node that stopped last",
                            (run, roles) -> run.disks().restoreAfterShutdown(roles)),
                    Operation.of(
                                    "lose-tail",
                                    "a killed node loses what it had not synced",
                                    (run, roles) -> run.disks().loseTail(roles))
                            .excluding(Feature.FSYNC),
                    Operation.of(
                                    "lose-tail-in-outage",
                                    "the same when the only other copy returns last",
                                    (run, roles) -> run.disks().loseTailInOutage(roles))
                            .excluding(Feature.FSYNC));

    static final List<Operation> MAINTENANCE =
            List.of(
                    Operation.of(
                            "replace-disk",
                            "a voter is replaced, and then another one is killed",
                            (run, roles) -> run.disks().replaceDisk(roles)),
                    Operation.of(
                            "delete-records",
                            "records are deleted, and their leader is killed",
                            (run, roles) -> run.deletions().deleteAndKillLeader(roles)),
                    Operation.of(
                            "delete-records-without-follower",
                            "the same while the only follower is down",
                            (run, roles) -> run.deletions().deleteWithoutFollower(roles)),
                    Operation.of(
                                    "renew-certificates",
                                    "certificates are renewed, and the old ones expire",
                                    (run, roles) ->
                                            run.testbed().renewCertificates(run.load(), roles))
                            .needing(Feature.TLS),
                    Operation.of(
                                    "move-ports",
                                    "all nodes restart with other node and Raft ports",
                                    (run, roles) -> run.nodes().movePorts(roles))
                            .excluding(Feature.PROXIES),
                    Operation.of(
                            "balance",
                            "a broker joins, a node is killed, and the broker is decommissioned",
                            (run, roles) -> run.balancing().growAndShrink(roles.victim())));

    /** The restored cluster has another id, so only the transactional clients go on. */
    static final Operation RESTORE_METADATA =
            Operation.of(
                            "transaction-restore",
                            Row.RESTORE.description(),
                            (run, roles) -> run.restoreMetadata())
                    .needing(Feature.TRANSACTIONS)
                    .excluding(Feature.QUEUES, Feature.TIERS, Feature.TLS, Feature.SASL);

    static final List<Operation> TRANSACTIONS =
            Stream.of(Row.values()).map(Operations::ofRow).toList();

    static final List<Operation> QUEUES =
            Stream.of(QueueRow.values()).map(Operations::ofRow).toList();

    static final List<Operation> ALL =
            Stream.of(PROCESSES, NETWORK, DISKS, ROLLBACKS, MAINTENANCE, TRANSACTIONS, QUEUES)
                    .flatMap(List::stream)
                    .toList();

    private Operations() {}

    private static Operation ofRow(Row row) {
        Operation operation =
                Operation.of(
                        "transaction-" + row, row.description(), (run, roles) -> run.perform(row));
        return switch (row) {
            case RESTORE -> RESTORE_METADATA;
            case TRUNCATION -> operation.needing(Feature.TRANSACTIONS, Feature.PROXIES);
            default -> operation.needing(Feature.TRANSACTIONS);
        };
    }

    private static Operation ofRow(QueueRow row) {
        return Operation.of("queue-" + row, row.description(), (run, roles) -> run.perform(row))
                .needing(Feature.QUEUES);
    }
}
