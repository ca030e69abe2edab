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
                    KILL.sparingController(),
                    KILL.onController(),
                    PAUSE.sparingController(),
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
                            (run, roles) -> run.nodes().killTwo(roles, run.testbed())),
                    Operation.of(
                            "kill-all",
                            "kill -9 of all nodes",
                            (run, roles) -> run.nodes().killAll()),
                    Operation.of(
                            "kill-during-pause",
                            "kill -9 of a node while another is stopped",
                            (run, roles) -> run.nodes().killDuringPause(roles)));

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
                    ISOLATE.sparingController(),
                    ISOLATE.onController(),
                    Operation.of(
                                    "cut-pair",
                                    "two nodes lose all packets to each other",
                                    (run, roles) -> run.network().cutPair())
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "deaf",
                                    "a node gets no packets from the others",
                                    (run, roles) -> run.network().deafen(roles))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "mute",
                                    "the others get no packets from a node",
                                    (run, roles) -> run.network().mute(roles))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "cut-clients",
                                    "clients do not reach a node",
                                    (run, roles) -> run.network().cutClients(roles.victim()))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "flap",
                                    "the links of a node fail every other second",
                                    (run, roles) -> run.network().flap(roles))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "slow-link",
                                    "a node sends at most 512 kbit/s",
                                    (run, roles) -> run.network().slowLink(roles.victim()))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "delay",
                                    "packets between nodes take 50 to 100 ms",
                                    (run, roles) -> run.network().delay())
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "packet-loss",
                                    "1 to 30% of the packets between nodes are lost",
                                    (run, roles) ->
                                            run.network().losePackets(run.random().nextInt(1, 31)))
                            .needing(Feature.FIREWALL),
                    Operation.of(
                                    "kill-under-loss",
                                    "kill -9 of a node while the others lose packets",
                                    (run, roles) -> run.network().killUnderLoss(roles))
                            .needing(Feature.FIREWALL));

    static final List<Operation> INBOUND =
            List.of(
                    inbound("cut-inbound", "node_unreachable", Firewall.RAFT, Firewall.NODE)
                            .sparingController(),
                    inbound("cut-inbound-raft", "node_unreachable", Firewall.RAFT)
                            .sparingController(),
                    inbound("cut-inbound-node", "node_unreachable", Firewall.NODE)
                            .sparingController(),
                    inbound("cut-inbound-node", "node_unreachable", Firewall.NODE).onController(),
                    // It cannot learn who succeeds it, so it has no session.
                    inbound("cut-inbound", "broker_down", Firewall.RAFT, Firewall.NODE)
                            .onController(),
                    Operation.of(
                                    "broker-cut-inbound",
                                    "nobody reaches the node port of a non-voter",
                                    (run, roles) -> run.broker().cutInbound())
                            .needing(Feature.FIREWALL));

    static final List<Operation> FILES =
            List.of(
                    Operation.of(
                            "torn-tail",
                            "the logs of a killed node lose their last bytes",
                            (run, roles) -> run.files().tearTails(roles.victim())),
                    Operation.of(
                            "garbage-tail",
                            "the logs of a killed node end with garbage",
                            (run, roles) -> run.files().appendGarbage(roles.victim())),
                    Operation.of(
                                    "bit-flip-crash",
                                    "a bit flips in a log of a killed node",
                                    (run, roles) ->
                                            run.files()
                                                    .flipBit(roles.victim(), roles.victim()::kill))
                            .excluding(Feature.TIERS),
                    Operation.of(
                                    "bit-flip-stop",
                                    "the same after SIGTERM",
                                    (run, roles) ->
                                            run.files()
                                                    .flipBit(roles.victim(), roles.victim()::stop))
                            .excluding(Feature.TIERS),
                    Operation.of(
                                    "lose-segment-crash",
                                    "each log of a killed node loses a segment",
                                    (run, roles) ->
                                            run.files()
                                                    .loseSegments(
                                                            roles.victim(), roles.victim()::kill))
                            .excluding(Feature.TIERS),
                    Operation.of(
                                    "lose-segment-stop",
                                    "the same after SIGTERM",
                                    (run, roles) ->
                                            run.files()
                                                    .loseSegments(
                                                            roles.victim(), roles.victim()::stop))
                            .excluding(Feature.TIERS),
                    Operation.of(
                            "restore-index",
                            "a killed node gets an older RocksDB",
                            (run, roles) -> run.disks().restoreIndex(roles.victim())),
                    Operation.of(
                            "broker-lose-disk",
                            "a non-voter loses all its data",
                            (run, roles) -> run.broker().loseDisk()));

    static final List<Operation> DISKS =
            List.of(
                    Operation.of(
                                    "power-cut",
                                    "a node and its disk lose power",
                                    (run, roles) -> run.volumes().cutPower(List.of(roles.victim())))
                            .needing(Feature.LOOP_DISKS),
                    Operation.of(
                                    "power-cut-long",
                                    "the same until it has successors",
                                    (run, roles) ->
                                            run.volumes().cutPowerUntilFailover(roles.victim()))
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
                            (run, roles) -> run.disks().restoreVolume(roles.victim())),
                    Operation.of(
                            "broker-restore-volume",
                            "the same for a non-voter",
                            (run, roles) -> run.broker().restoreVolume()),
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

    private static final Operation NEW_TIERED_REPLICA =
            Operation.of(
                            "tier-new-replica",
                            "a new replica of a tiered topic leads, and is killed",
                            (run, roles) -> run.broker().killNewTieredReplica())
                    .needing(Feature.TIERS);

    private static final Operation UNDELETE =
            Operation.of(
                            "undelete",
                            "a tiered topic is deleted and restored while a node is dead",
                            (run, roles) ->
                                    new Undeletion(run.load(), run.testbed(), "undeleted")
                                            .perform(roles.victim()))
                    .needing(Feature.TIERS);

    private static final Operation CLOCK_JUMP =
            Operation.of(
                            "clock-jump",
                            "the clock of a node jumps 2 h forward and 4 h back",
                            (run, roles) ->
                                    new FakeClock(roles.victim(), run.testbed()).jump(run.load()))
                    .needing(Feature.FAKE_CLOCKS);

    /**
     * No seed picks these: they are special cases of others, or need other tools, or settings that
     * would change its other faults.
     */
    static final List<Operation> NAMED_ONLY =
            List.of(
                    RESTORE_METADATA,
                    MirrorOperations.OPERATION,
                    Operation.of(
                                    "restore-topic",
                                    "DeleteRecords is undone and jobs outlive retention while a"
                                            + " node is dead",
                                    (run, roles) ->
                                            new TopicRecovery(run.load(), run.testbed())
                                                    .perform(roles.victim()))
                            .needing(Feature.BACKUP),
                    Operation.of(
                                    "kill-group-coordinator",
                                    "kill of the coordinator of a Kafka group",
                                    (run, roles) -> run.nodes().kill(run.kafkaGroupCoordinator()))
                            .needing(Feature.KAFKA_COOPERATIVE),
                    Operation.of(
                                    "pause-group-coordinator",
                                    "pause of that coordinator",
                                    (run, roles) -> run.nodes().pause(run.kafkaGroupCoordinator()))
                            .needing(Feature.KAFKA_COOPERATIVE),
                    Operation.of(
                                    "reset-once",
                                    "all connections of nodes and clients are reset once",
                                    (run, roles) -> run.network().resetOnce())
                            .needing(Feature.FIREWALL),
                    KerberosOperations.ROTATION,
                    KerberosOperations.OUTAGE,
                    CLOCK_JUMP.sparingController(),
                    CLOCK_JUMP.onController(),
                    SickDisks.STALL.sparingController(),
                    SickDisks.STALL.onController(),
                    SickDisks.DEGRADE.onController(),
                    Operation.of(
                                    "pause-clients",
                                    "SIGSTOP of all clients for 45 s",
                                    (run, roles) -> run.clients().perform())
                            .needing(Feature.SHORT_TIMEOUTS),
                    Operation.of(
                                    "slow-disk",
                                    "a disk takes 20 writes a second; needs cgroup v1",
                                    (run, roles) -> run.volumes().slowDown(roles.victim()))
                            .needing(Feature.LOOP_DISKS, Feature.FSYNC),
                    Operation.of(
                                    "slow-disk-follower",
                                    "the same for a node that leads none of the partitions",
                                    (run, roles) -> run.volumes().slowDownFollower(roles))
                            .needing(Feature.LOOP_DISKS, Feature.FSYNC),
                    Operation.of(
                                    "kill-lone-leader",
                                    "a leader loses its followers, and is then killed",
                                    (run, roles) -> run.inbound().killLoneLeader(roles.victim()))
                            .needing(Feature.FIREWALL, Feature.SLOW_FENCING)
                            .excluding(Feature.MIN_ISR_1)
                            .sparingController(),
                    Operation.of(
                                    "double-and-halve",
                                    "three brokers join, and are decommissioned",
                                    (run, roles) -> run.balancing().doubleAndHalve())
                            .needing(Feature.EAGER_BALANCER),
                    Operation.of(
                                    "store-hang",
                                    "SIGSTOP of the object store, and kill -9 of a node",
                                    (run, roles) ->
                                            run.store()
                                                    .hang(roles.victim(), run::awaitTransactions))
                            .needing(Feature.S3),
                    Operation.of(
                                    "store-audit",
                                    "the bucket must have every record and no orphan",
                                    (run, roles) -> run.store().audit())
                            .needing(Feature.S3));

    /** No seed picks these either. */
    static final List<Operation> ONE_NODE =
            List.of(
                    Operation.onOneNode(
                            "kill", "kill -9 during writes, five times", OneNodeCrashes::kill),
                    Operation.onOneNode(
                            "flip-unsynced",
                            "a bit flips above the recovery point",
                            OneNodeBitFlips::flipUnsynced),
                    Operation.onOneNode(
                            "flip-synced", "a bit flips below it", OneNodeBitFlips::flipSynced),
                    Operation.onOneNode(
                            "flip-index",
                            "a bit flips in every file of RocksDB",
                            OneNodeBitFlips::flipIndex),
                    Operation.onOneNode(
                                    "power-cut-fsync",
                                    "power cuts with flush=fsync",
                                    OneNodeCrashes::cutPowerWithFsync)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "power-cut-os",
                                    "power cuts with flush=os",
                                    OneNodeCrashes::cutPowerWithoutFsync)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "disk-reserve",
                                    "records fill a disk up to disk.reserve",
                                    OneNodeFullDisks::reachReserve)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "disk-full",
                                    "records fill a disk without a reserve",
                                    OneNodeFullDisks::runOutOfSpace)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "full-retention",
                                    "retention frees a full disk",
                                    OneNodeFullDisks::freeByRetention)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "full-deletion",
                                    "deleting records frees a full disk",
                                    OneNodeFullDisks::freeByDeletion)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "write-error",
                                    "a write fails on one of two disks",
                                    OneNodeIoErrors::failWrite)
                            .needing(Feature.LOOP_DISKS),
                    Operation.onOneNode(
                                    "sync-error",
                                    "the periodic sync fails on one of two disks",
                                    OneNodeIoErrors::failSync)
                            .needing(Feature.LOOP_DISKS));

    static final List<Operation> ALL =
            Stream.of(
                            PROCESSES,
                            NETWORK,
                            INBOUND,
                            FILES,
                            DISKS,
                            ROLLBACKS,
                            MAINTENANCE,
                            TRANSACTIONS,
                            QUEUES,
                            List.of(NEW_TIERED_REPLICA, UNDELETE),
                            NAMED_ONLY,
                            ONE_NODE)
                    .flatMap(List::stream)
                    .distinct()
                    .toList();

    private Operations() {}

    private static Operation inbound(String name, String finding, String... listeners) {
        return Operation.of(
                        name,
                        "nobody reaches " + String.join(" and ", listeners) + " of a node",
                        (run, roles) -> run.inbound().cut(roles.victim(), finding, listeners))
                .needing(Feature.FIREWALL);
    }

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
