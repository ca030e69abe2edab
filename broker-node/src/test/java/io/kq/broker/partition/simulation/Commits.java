package io.kq.broker.partition.simulation;

import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What follows from an entry of the metadata log: it is judged, counted, and fed to the nodes. */
final class Commits {

    private final World world;
    private final MetadataTruth metadataTruth = new MetadataTruth();

    Commits(World world) {
        this.world = world;
    }

    void committed(MetadataBatch batch, MetadataImage before, MetadataImage after) {
        metadataTruth.committed(before, after);
        if (after.cluster().lastBatchSequence() == before.cluster().lastBatchSequence()) {
            world.sometimes(Sometimes.BATCH_IGNORED);
        } else {
            batch.records()
                    .forEach(
                            record -> {
                                if (record instanceof BrokerRegistered registered) {
                                    world.node(registered.brokerId())
                                            .registered(registered.incarnationId());
                                    if (!registered.cleanShutdown()) {
                                        world.sometimes(Sometimes.RESTARTED_UNCLEANLY);
                                    }
                                }
                            });
        }
        for (BrokerImage broker : after.brokers().values()) {
            for (int p = 0; p < world.options().partitions(); p++) {
                if (broker.fenced()) {
                    world.truth(p).fenced(broker.id());
                } else {
                    world.truth(p).unfenced(broker.id());
                }
            }
        }
        if (after.topics() != before.topics()) {
            for (int p = 0; p < world.options().partitions(); p++) {
                PartitionImage now = after.topics().get(World.TOPIC).partitions().get(p);
                if (before.topic(World.TOPIC).isPresent()) {
                    PartitionImage was = before.topics().get(World.TOPIC).partitions().get(p);
                    count(was, now);
                    if (now.uncleanElectionEpoch() > was.uncleanElectionEpoch()) {
                        checkUncleanElection(was, before, after);
                    }
                    if (isByComparison(was, now)) {
                        world.truth(p).electedByComparison(now, provable(p, was, now));
                    }
                }
                world.truth(p).decided(now);
            }
        }
        int index = (int) after.index();
        for (int id = 0; id < world.options().nodes(); id++) {
            SimulatedProcess process = world.node(id).process();
            if (process != null) {
                feed(process, index, 1 + world.random().nextInt(20));
            }
        }
    }

    private void feed(SimulatedProcess process, int index, long delay) {
        world.time()
                .after(
                        delay,
                        () -> {
                            long heldFor =
                                    world.imagesHeldUntil[process.node().id()]
                                            - world.time().millis();
                            if (heldFor > 0) {
                                feed(process, index, heldFor);
                            } else {
                                process.node().run(process, () -> process.applyTo(index));
                            }
                        });
    }

    /** An operator's election of such a partition looks the same; schedules with those are few. */
    private boolean isByComparison(PartitionImage before, PartitionImage now) {
        boolean maybeByOperator =
                now.uncleanElectionEpoch() > before.uncleanElectionEpoch()
                        && (has(Fault.UNCLEAN_ELECTION) || has(Fault.AUTOMATIC_UNCLEAN_ELECTION));
        return ElectionDecisions.waitsForUnclean(before) && now.hasLeader() && !maybeByOperator;
    }

    /**
     * R17 and R18 cannot cover a replica that shows no sign of the last unclean election and does
     * not visibly extend the elected member's log. If that member has gone back in time, both
     * report what they would if it had won that election with this log and crashed, and then it
     * must lead.
     */
    private List<Integer> provable(int partition, PartitionImage was, PartitionImage now) {
        ReplicaReport elected = report(now.leader(), partition);
        if (elected == null || elected.endOffset() == 0 || !was.unclean().contains(now.leader())) {
            return was.replicas();
        }
        return was.replicas().stream()
                .filter(
                        id -> {
                            ReplicaReport other = report(id, partition);
                            return other == null
                                    || id == now.leader()
                                    || Math.max(
                                                    0,
                                                    Math.max(
                                                            other.lastEpoch(),
                                                            other.knowledge().watermarkEpoch()))
                                            >= was.uncleanElectionEpoch()
                                    || hasLastRecordOf(other, elected);
                        })
                .toList();
    }

    private static boolean hasLastRecordOf(ReplicaReport log, ReplicaReport other) {
        return log.epochs().stream()
                .filter(epoch -> epoch.startOffset() < other.endOffset())
                .mapToInt(ReplicaReport.EpochStart::leaderEpoch)
                .max()
                .equals(OptionalInt.of(other.lastEpoch()));
    }

    private @Nullable ReplicaReport report(int node, int partition) {
        SimulatedProcess process = world.node(node).process();
        return process == null ? null : process.report(partition).orElse(null);
    }

    /** Rule 25: it needs an operator or the config, and no clean candidate is up. */
    private void checkUncleanElection(
            PartitionImage was, MetadataImage before, MetadataImage after) {
        if (has(Fault.UNCLEAN_ELECTION)) {
            return;
        }
        Violation.check(
                ElectionDecisions.waitsForUnclean(was)
                        || enablesUncleanElection(before)
                        || enablesUncleanElection(after),
                "rule 25",
                () -> "unclean election although it is disabled: " + was);
        for (int id : was.replicas()) {
            boolean clean =
                    (was.isr().contains(id) || was.elr().contains(id))
                            && !was.unclean().contains(id);
            Violation.check(
                    !clean || !before.isUp(id),
                    "rule 25",
                    () -> "unclean election although n" + id + " can lead: " + was);
        }
    }

    private static boolean enablesUncleanElection(MetadataImage image) {
        return Options.enablesUncleanElection(image.topic(World.TOPIC).orElseThrow().configs());
    }

    private boolean has(Fault fault) {
        return world.options().faults().contains(fault);
    }

    private void count(PartitionImage before, PartitionImage now) {
        if (now.isr().size() > before.isr().size()) {
            world.sometimes(Sometimes.JOINED);
        } else if (now.isr().size() < before.isr().size()) {
            world.sometimes(Sometimes.LEFT);
        }
        if (now.hasLeader() && before.elr().contains(now.leader())) {
            world.sometimes(Sometimes.LED_BY_AN_ELIGIBLE_REPLICA);
        }
        if (isByComparison(before, now)) {
            world.sometimes(Sometimes.LED_BY_THE_LARGEST_LOG);
            if (!now.replicas().stream().allMatch(world.quorum().newest()::isUp)) {
                world.sometimes(Sometimes.LED_WITHOUT_AN_OUTDATED_REPLICA);
            }
        } else if (now.uncleanElectionEpoch() > before.uncleanElectionEpoch()) {
            world.sometimes(
                    has(Fault.AUTOMATIC_UNCLEAN_ELECTION)
                            ? Sometimes.LED_BY_AN_AUTOMATIC_UNCLEAN_ELECTION
                            : Sometimes.LED_BY_AN_OPERATORS_WORD);
        }
        if (before.isReassigning() && !now.isReassigning()) {
            world.sometimes(Sometimes.REASSIGNED);
        }
    }
}
