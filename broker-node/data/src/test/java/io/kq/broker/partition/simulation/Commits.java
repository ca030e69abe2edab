package io.kq.broker.partition.simulation;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.RequestAnswered;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** What follows from an entry of the metadata log: it is judged, counted, and fed to the nodes. */
final class Commits implements SimulatedQuorum.Listener {

    private final World world;
    private final MetadataTruth metadataTruth = new MetadataTruth();

    /** Before or after the batch that is being judged. */
    private boolean uncleanElectionEnabled;

    /** By identity: an unclean election can write an equal record. */
    private final Set<MetadataRecord> comparisons =
            Collections.newSetFromMap(new IdentityHashMap<>());

    Commits(World world) {
        this.world = world;
    }

    @Override
    public void compared(MetadataRecord election) {
        comparisons.add(election);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void committed(MetadataBatch batch, MetadataImage before, MetadataImage after) {
        metadataTruth.committed(before, after);
        uncleanElectionEnabled = enablesUncleanElection(before) || enablesUncleanElection(after);
        if (after.cluster().lastBatchSequence() == before.cluster().lastBatchSequence()) {
            world.sometimes(Sometimes.BATCH_IGNORED);
        } else {
            judgeElections(batch, before);
            batch.records()
                    .forEach(record -> {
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

    /** Record by record, since one batch may elect a leader and fence it again. */
    private void judgeElections(MetadataBatch batch, MetadataImage before) {
        Map<Integer, PartitionImage> changed = new HashMap<>();
        for (MetadataRecord record : batch.records()) {
            if (record instanceof PartitionChanged change) {
                int p = change.partition();
                PartitionImage was =
                        changed.getOrDefault(
                                p, before.topics().get(World.TOPIC).partitions().get(p));
                PartitionImage now = PartitionImage.of(change.state());
                changed.put(p, now);
                if (comparisons.contains(record)) {
                    world.truth(p).electedByComparison(now);
                    countComparison(now);
                } else if (now.uncleanElectionEpoch() > was.uncleanElectionEpoch()) {
                    checkUncleanElection(was, before, isOrdered(batch, p));
                }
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

    private boolean isOrdered(MetadataBatch batch, int partition) {
        return batch.records().stream()
                .anyMatch(record ->
                        record instanceof RequestAnswered answer
                                && world.operator().hasOrdered(answer.requestId(), partition));
    }

    /** Rule 25: it needs an operator or the config, and no clean candidate is up. */
    private void checkUncleanElection(PartitionImage was, MetadataImage before, boolean ordered) {
        if (ordered) {
            world.sometimes(Sometimes.LED_BY_AN_OPERATORS_WORD);
            return;
        }
        world.sometimes(Sometimes.LED_BY_AN_AUTOMATIC_UNCLEAN_ELECTION);
        Violation.check(
                uncleanElectionEnabled,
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
        return image.topic(World.TOPIC)
                .filter(topic -> Options.enablesUncleanElection(topic.configs()))
                .isPresent();
    }

    private void countComparison(PartitionImage now) {
        world.sometimes(Sometimes.LED_BY_THE_LARGEST_LOG);
        if (!now.replicas().stream().allMatch(world.quorum().newest()::isUp)) {
            world.sometimes(Sometimes.LED_WITHOUT_AN_OUTDATED_REPLICA);
        }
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
        if (before.isReassigning() && !now.isReassigning()) {
            world.sometimes(Sometimes.REASSIGNED);
        }
    }
}
