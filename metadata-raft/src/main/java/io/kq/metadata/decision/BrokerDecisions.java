package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AllocateProducerIds;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.decision.MetadataOperation.ProducerIdBlock;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.Demotion;
import io.kq.metadata.placement.LeaderElectionPolicy;
import io.kq.metadata.placement.ReplicaRules;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerDemotionChanged;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerShuttingDown;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registration, fencing and unfencing of brokers, with the leaderships that move by it, and blocks
 * of producer ids. Pure.
 */
public final class BrokerDecisions {

    /** Ids given to a broker at a time: as many as Kafka's controller gives. */
    static final int PRODUCER_IDS_PER_BLOCK = 1_000;

    /** No older incarnation was found gone. */
    public static final long NONE_GONE = -1;

    /** Partitions that one batch may change: its size is bounded, and so is an entry of the log. */
    private final int partitionsPerBatchMax;

    private final LeaderElectionPolicy elections;

    public BrokerDecisions(int partitionsPerBatchMax, ReplicaRules rules) {
        this.partitionsPerBatchMax = partitionsPerBatchMax;
        this.elections = new LeaderElectionPolicy(rules);
    }

    /**
     * Registers an incarnation with a new broker epoch; the same incarnation again keeps what it
     * has. A new incarnation starts fenced.
     *
     * @param goneEpoch broker epoch of the incarnation that was found to be gone
     */
    public Decision<Long> register(
            Registration registration, long goneEpoch, MetadataImage image, Turn turn) {
        BrokerImage known = image.brokers().get(registration.brokerId());
        long brokerEpoch = turn.batchSequence();
        if (known != null) {
            if (known.incarnationId().equals(registration.incarnationId())) {
                return Decision.nothing(known.brokerEpoch());
            }
            if (known.brokerEpoch() != goneEpoch || !known.fenced()) {
                throw new RejectedException(
                        ErrorCode.NOT_READY,
                        "another process has since registered as broker " + known.id());
            }
            brokerEpoch = Math.max(brokerEpoch, known.brokerEpoch() + 1);
        }
        if (registration.controllerOnly()) {
            ControllerRole.checkRegistration(registration.brokerId(), image);
        }
        boolean clean =
                registration.cleanShutdown()
                        && !lostDirectory(known, registration)
                        && !wentBackInTime(known, registration);
        List<MetadataRecord> records = new ArrayList<>();
        if (!clean) {
            boolean all =
                    changePartitions(
                            image.partitionsOn(registration.brokerId()).stream(),
                            records,
                            (topic, partition) ->
                                    elections.withoutUncleanBroker(
                                            partition,
                                            registration.brokerId(),
                                            BrokerStates.of(image)));
            if (!all) {
                return new Decision<>(records, brokerEpoch, false);
            }
        }
        records.add(
                new BrokerRegistered(
                        registration.brokerId(),
                        registration.incarnationId(),
                        brokerEpoch,
                        registration.endpoints().stream()
                                .map(BrokerImage.Endpoint::toRecord)
                                .toList(),
                        registration.rack(),
                        registration.directoryIds(),
                        clean,
                        registration.version(),
                        turn.nowMillis(),
                        registration.controllerOnly()));
        if (!registration.controllerOnly() && (known == null || known.controllerOnly())) {
            records.addAll(InternalTopics.grown(registration.brokerId(), image));
        }
        return Decision.of(records, brokerEpoch);
    }

    /** Whether its volumes were last closed by another incarnation than the last registered one. */
    private static boolean wentBackInTime(@Nullable BrokerImage known, Registration registration) {
        return known != null
                && registration.previousBrokerEpoch().orElse(known.brokerEpoch())
                        != known.brokerEpoch();
    }

    /** Whether a directory that the broker had is not there any more, and its replicas with it. */
    private static boolean lostDirectory(@Nullable BrokerImage known, Registration registration) {
        return known != null && !registration.directoryIds().containsAll(known.directoryIds());
    }

    /**
     * Fences an incarnation and moves its leaderships, in one batch if that can hold them. The
     * record that fences is in the last one, so that no fenced broker ever leads.
     *
     * @return whether it was fenced by this; false: it already was, or is another incarnation
     */
    public Decision<Boolean> fence(int brokerId, long brokerEpoch, MetadataImage image, Turn turn) {
        BrokerImage broker = image.brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch || broker.fenced()) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        boolean all =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) ->
                                elections.withoutBroker(
                                        partition,
                                        brokerId,
                                        topic.minIsr(partition),
                                        BrokerStates.of(image)));
        if (!all) {
            return new Decision<>(records, true, false);
        }
        records.add(new BrokerFenced(brokerId, brokerEpoch, turn.nowMillis()));
        return Decision.of(records, true);
    }

    /**
     * Marks an incarnation as about to stop, moves its leaderships and takes it out of ISRs that
     * have other members (rule 30), in one batch if that can hold it all. The mark is in the first
     * one, so that nothing is given to it meanwhile. It stays where it {@linkplain #awaitsDemoted
     * awaits a demoted replica}.
     *
     * @return whether it is marked; false: another incarnation took its place
     */
    public Decision<Boolean> shutDown(
            int brokerId, long brokerEpoch, MetadataImage image, Turn turn) {
        BrokerImage broker = image.brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        if (!broker.shuttingDown()) {
            records.add(new BrokerShuttingDown(brokerId, brokerEpoch, turn.nowMillis()));
        }
        boolean all =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) -> handedOver(topic, partition, brokerId, image));
        return new Decision<>(records, true, all);
    }

    /**
     * Demotes an incarnation, or takes from a demoted one what it is no longer needed for. At most
     * a third of the nodes of one role are demoted: more slow disks than that are an overload.
     *
     * @return whether it is demoted afterwards
     */
    public Decision<Boolean> demote(int brokerId, long brokerEpoch, MetadataImage image) {
        BrokerImage broker = image.brokers().get(brokerId);
        if (broker == null
                || broker.brokerEpoch() != brokerEpoch
                || !(broker.demoted() || mayDemote(broker, image))) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        if (!broker.demoted()) {
            records.add(new BrokerDemotionChanged(brokerId, brokerEpoch, true));
        }
        boolean all =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) ->
                                Demotion.apply(
                                        brokerId, partition, topic.minIsr(partition), image));
        return new Decision<>(records, true, all);
    }

    private static boolean mayDemote(BrokerImage broker, MetadataImage image) {
        List<BrokerImage> sameRole =
                image.allBrokers().stream()
                        .filter(other -> other.controllerOnly() == broker.controllerOnly())
                        .toList();
        long demoted =
                sameRole.stream().filter(other -> other.demoted() && !other.fenced()).count();
        return image.cluster().metadataVersion() >= FeatureLevel.METADATA_0_5
                && demoted < Math.max(1, sameRole.size() / 3);
    }

    /** Ends a demotion, with the same reply. The leaders then add the broker to their ISRs. */
    public Decision<Boolean> reinstate(int brokerId, long brokerEpoch, MetadataImage image) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && broker.brokerEpoch() == brokerEpoch && broker.demoted()
                ? Decision.of(
                        List.of(new BrokerDemotionChanged(brokerId, brokerEpoch, false)), false)
                : Decision.nothing(Demotion.isDemoted(brokerId, image));
    }

    /** Whether the broker leads or holds up nothing that others could do without it. */
    public boolean hasHandedOver(int brokerId, MetadataImage image) {
        return image.partitionsOn(brokerId).stream()
                .allMatch(ref -> handedOver(ref.topic(), ref.state(), brokerId, image).isEmpty());
    }

    /** Whether some partition takes writes only with the broker, until a demoted one is in sync. */
    public boolean awaitsDemoted(int brokerId, MetadataImage image) {
        return image.partitionsOn(brokerId).stream()
                .anyMatch(
                        ref ->
                                Demotion.awaitsRejoin(
                                        brokerId,
                                        ref.state(),
                                        ref.topic().minIsr(ref.state()),
                                        image));
    }

    /** How many partitions take writes now, and would not if the broker left their ISRs. */
    int readOnlyWithout(int brokerId, MetadataImage image) {
        int count = 0;
        for (PartitionRef ref : image.partitionsOn(brokerId)) {
            TopicImage topic = ref.topic();
            PartitionImage partition = ref.state();
            int needed = topic.minIsr(partition);
            boolean stops =
                    partition.hasLeader()
                            && partition.isr().size() >= needed
                            && afterLeaving(topic, partition, brokerId, image)
                                    .filter(next -> next.isr().size() < needed)
                                    .isPresent();
            count += stops ? 1 : 0;
        }
        return count;
    }

    private Optional<PartitionImage> handedOver(
            TopicImage topic, PartitionImage partition, int brokerId, MetadataImage image) {
        return Demotion.awaitsRejoin(brokerId, partition, topic.minIsr(partition), image)
                ? elections.withoutLeavingLeader(partition, brokerId, BrokerStates.of(image))
                : afterLeaving(topic, partition, brokerId, image);
    }

    private Optional<PartitionImage> afterLeaving(
            TopicImage topic, PartitionImage partition, int brokerId, MetadataImage image) {
        return partition.leader() == brokerId || partition.isr().contains(brokerId)
                ? elections.withoutLeavingBroker(
                        partition, brokerId, topic.minIsr(partition), BrokerStates.of(image))
                : Optional.empty();
    }

    /**
     * Unfences an incarnation and gives it the leaderships that wait for it.
     *
     * @return whether it is unfenced; false: another incarnation took its place
     */
    public Decision<Boolean> unfence(
            int brokerId, long brokerEpoch, MetadataImage image, Turn turn) {
        BrokerImage broker = image.brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        if (broker.fenced()) {
            records.add(new BrokerUnfenced(brokerId, brokerEpoch, turn.nowMillis()));
        }
        BrokerStates brokers = BrokerStates.of(image).with(brokerId, !broker.shuttingDown());
        boolean all =
                changePartitions(
                        image.displacedPartitions()
                                .filter(ref -> ref.state().replicas().contains(brokerId)),
                        records,
                        (topic, partition) -> elections.withLeader(partition, brokers));
        return new Decision<>(records, true, all);
    }

    /**
     * Leaders for partitions that have none although a candidate is up: what a controller leaves
     * behind that lost its leadership between two parts of a large transition.
     */
    public Decision<Boolean> electMissingLeaders(MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        boolean all =
                changePartitions(
                        image.displacedPartitions(),
                        records,
                        (topic, partition) ->
                                elections.withLeader(partition, BrokerStates.of(image)));
        return new Decision<>(records, true, all);
    }

    /** What an operator's election is decided by. */
    public LeaderElection electionOf(ElectLeaders operation) {
        return new LeaderElection(operation, elections, partitionsPerBatchMax);
    }

    public Decision<ProducerIdBlock> allocateProducerIds(
            AllocateProducerIds operation, MetadataImage image) {
        BrokerImage broker = image.brokers().get(operation.brokerId());
        if (broker == null || broker.brokerEpoch() != operation.brokerEpoch()) {
            throw fencedEpoch(operation.brokerId(), operation.brokerEpoch());
        }
        long first = image.nextProducerId();
        return Decision.of(
                List.of(
                        new ProducerIdsAllocated(
                                first + PRODUCER_IDS_PER_BLOCK,
                                operation.brokerId(),
                                operation.brokerEpoch())),
                new ProducerIdBlock(first, PRODUCER_IDS_PER_BLOCK));
    }

    public static RejectedException fencedEpoch(int brokerId, long brokerEpoch) {
        return new RejectedException(
                ErrorCode.FENCED_BROKER_EPOCH,
                "broker " + brokerId + " is not registered with broker epoch " + brokerEpoch);
    }

    /**
     * Adds the changes that {@code change} makes; false: there are more than one batch may have.
     */
    private boolean changePartitions(
            Stream<PartitionRef> candidates,
            List<MetadataRecord> records,
            BiFunction<TopicImage, PartitionImage, Optional<PartitionImage>> change) {
        int changed = 0;
        for (Iterator<PartitionRef> refs = candidates.iterator(); refs.hasNext(); ) {
            PartitionRef ref = refs.next();
            Optional<PartitionImage> next = change.apply(ref.topic(), ref.state());
            if (next.isPresent()) {
                if (changed == partitionsPerBatchMax) {
                    return false;
                }
                records.add(
                        new PartitionChanged(ref.topic().id(), ref.index(), next.get().toState()));
                changed++;
            }
        }
        return true;
    }
}
