package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AllocateProducerIds;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.decision.MetadataOperation.ProducerIdBlock;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.Demotion;
import io.kq.metadata.placement.LeaderElectionPolicy;
import io.kq.metadata.record.Capability;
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
 * Decides broker registration, fencing, unfencing, controlled shutdown and demotion, with the
 * leader and ISR changes that follow. It also allocates blocks of producer ids. Pure.
 *
 * <p>A transition that changes more partitions than fit in one batch returns an unfinished {@link
 * Decision}, and the controller calls it again on the next image.
 */
public final class BrokerDecisions {

    /** The same block size as Kafka's controller uses. */
    static final int PRODUCER_IDS_PER_BLOCK = 1_000;

    /** The {@code replacedEpoch} of a registration that replaces no earlier incarnation. */
    public static final long NONE_GONE = -1;

    /** The most partitions that one batch may change, because a Raft entry has a size limit. */
    private final int partitionsPerBatchMax;

    private final LeaderElectionPolicy elections;

    public BrokerDecisions(int partitionsPerBatchMax) {
        this.partitionsPerBatchMax = partitionsPerBatchMax;
        this.elections = new LeaderElectionPolicy();
    }

    /**
     * Registers an incarnation of a broker, which starts fenced, and returns its new broker epoch.
     * An incarnation that is already registered keeps its epoch. After an unclean restart the
     * broker first leaves its ISRs and ELRs, because it may have lost committed records
     * (replication rule 23).
     *
     * @param replacedEpoch the broker epoch of the previous incarnation, which the caller has found
     *     to be gone
     */
    public Decision<Long> register(
            Registration registration, long replacedEpoch, MetadataImage image, Turn turn) {
        BrokerImage registered = image.brokers().get(registration.brokerId());
        long brokerEpoch = turn.batchSequence();
        if (registered != null) {
            if (registered.incarnationId().equals(registration.incarnationId())) {
                return Decision.nothing(registered.brokerEpoch());
            }
            if (registered.brokerEpoch() != replacedEpoch || !registered.fenced()) {
                throw new RejectedException(
                        ErrorCode.NOT_READY,
                        "another process has since registered as broker " + registered.id());
            }
            brokerEpoch = Math.max(brokerEpoch, registered.brokerEpoch() + 1);
        }
        if (registration.controllerOnly()) {
            ControllerRole.checkRegistration(registration.brokerId(), image);
        }
        boolean clean =
                registration.cleanShutdown()
                        && !lostDirectory(registered, registration)
                        && !hasRolledBackVolumes(registered, registration);
        List<MetadataRecord> records = new ArrayList<>();
        if (!clean) {
            boolean finished =
                    changePartitions(
                            image.partitionsOn(registration.brokerId()).stream(),
                            records,
                            (topic, partition) ->
                                    elections.withoutUncleanBroker(
                                            partition,
                                            registration.brokerId(),
                                            BrokerStates.of(image)));
            if (!finished) {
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
        if (!registration.controllerOnly() && (registered == null || registered.controllerOnly())) {
            records.addAll(InternalTopics.grown(registration.brokerId(), image));
        }
        return Decision.of(records, brokerEpoch);
    }

    /**
     * Whether the broker's volumes were last closed by an incarnation other than the last
     * registered one, as when they are restored from an older copy.
     */
    private static boolean hasRolledBackVolumes(
            @Nullable BrokerImage registered, Registration registration) {
        return registered != null
                && registration.previousBrokerEpoch().orElse(registered.brokerEpoch())
                        != registered.brokerEpoch();
    }

    /**
     * Whether one of the broker's previous data directories is missing, and its replicas with it.
     */
    private static boolean lostDirectory(
            @Nullable BrokerImage registered, Registration registration) {
        return registered != null
                && !registration.directoryIds().containsAll(registered.directoryIds());
    }

    /**
     * Fences an incarnation and moves its leaderships. If that takes several batches, the fencing
     * record is in the last one, so that a fenced broker never leads (invariant M3).
     *
     * @return false if it was already fenced, or is no longer the registered incarnation
     */
    public Decision<Boolean> fence(int brokerId, long brokerEpoch, MetadataImage image, Turn turn) {
        BrokerImage broker = image.brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch || broker.fenced()) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> records = new ArrayList<>();
        boolean finished =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) ->
                                elections.withoutBroker(
                                        partition,
                                        brokerId,
                                        topic.minIsr(partition),
                                        BrokerStates.of(image)));
        if (!finished) {
            return new Decision<>(records, true, false);
        }
        records.add(new BrokerFenced(brokerId, brokerEpoch, turn.nowMillis()));
        return Decision.of(records, true);
    }

    /**
     * Starts a controlled shutdown (replication rule 30): marks the incarnation as shutting down,
     * moves its leaderships, and removes it from the ISRs that have other members. If that takes
     * several batches, the shutdown record is in the first one, so that the broker gets nothing new
     * meanwhile. It stays in an ISR that {@linkplain #awaitsDemoted waits for a demoted replica}.
     *
     * @return false if it is no longer the registered incarnation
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
        boolean finished =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) -> stateForShutdown(topic, partition, brokerId, image));
        return new Decision<>(records, true, finished);
    }

    /**
     * Demotes an incarnation whose disk is slow, so that it leads or stays in an ISR only where it
     * is needed, or, if it is already demoted, removes it from the partitions that no longer need
     * it. At most a third of the nodes of one role are demoted, because more slow disks than that
     * indicate an overload.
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
        boolean finished =
                changePartitions(
                        image.partitionsOn(brokerId).stream(),
                        records,
                        (topic, partition) ->
                                Demotion.apply(
                                        brokerId, partition, topic.minIsr(partition), image));
        return new Decision<>(records, true, finished);
    }

    private static boolean mayDemote(BrokerImage broker, MetadataImage image) {
        List<BrokerImage> sameRole =
                image.allBrokers().stream()
                        .filter(other -> other.controllerOnly() == broker.controllerOnly())
                        .toList();
        long demoted =
                sameRole.stream().filter(other -> other.demoted() && !other.fenced()).count();
        return image.cluster().supports(Capability.DISK_DEMOTION)
                && demoted < Math.max(1, sameRole.size() / 3);
    }

    /**
     * Ends a demotion, and returns whether the broker is demoted afterwards. The leaders then add
     * it to their ISRs again.
     */
    public Decision<Boolean> reinstate(int brokerId, long brokerEpoch, MetadataImage image) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && broker.brokerEpoch() == brokerEpoch && broker.demoted()
                ? Decision.of(
                        List.of(new BrokerDemotionChanged(brokerId, brokerEpoch, false)), false)
                : Decision.nothing(Demotion.isDemoted(brokerId, image));
    }

    /**
     * Whether a controlled shutdown has no leadership or ISR membership left to take from the
     * broker.
     */
    public boolean hasHandedOver(int brokerId, MetadataImage image) {
        return image.partitionsOn(brokerId).stream()
                .allMatch(ref ->
                        stateForShutdown(ref.topic(), ref.state(), brokerId, image).isEmpty());
    }

    /**
     * Whether a partition would fall below min ISR without this broker, and must keep it until a
     * demoted replica is back in sync.
     */
    public boolean awaitsDemoted(int brokerId, MetadataImage image) {
        return image.partitionsOn(brokerId).stream()
                .anyMatch(ref ->
                        Demotion.awaitsRejoin(
                                brokerId, ref.state(), ref.topic().minIsr(ref.state()), image));
    }

    /**
     * Counts the partitions that accept writes now, but would fall below min ISR without the
     * broker.
     */
    int readOnlyWithout(int brokerId, MetadataImage image) {
        int count = 0;
        for (PartitionRef ref : image.partitionsOn(brokerId)) {
            TopicImage topic = ref.topic();
            PartitionImage partition = ref.state();
            int minIsrSize = topic.minIsr(partition);
            boolean losesWrites =
                    partition.hasLeader()
                            && partition.isr().size() >= minIsrSize
                            && afterLeaving(topic, partition, brokerId, image)
                                    .filter(next -> next.isr().size() < minIsrSize)
                                    .isPresent();
            count += losesWrites ? 1 : 0;
        }
        return count;
    }

    private Optional<PartitionImage> stateForShutdown(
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
     * Unfences an incarnation, and elects leaders for its partitions that have none.
     *
     * @return false if it is no longer the registered incarnation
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
        boolean finished =
                changePartitions(
                        image.displacedPartitions()
                                .filter(ref -> ref.state().replicas().contains(brokerId)),
                        records,
                        (topic, partition) -> elections.withLeader(partition, brokers));
        return new Decision<>(records, true, finished);
    }

    /**
     * Elects leaders for partitions that have none although a candidate is up. A controller leaves
     * such partitions behind if it loses its leadership between two batches of a large transition.
     */
    public Decision<Boolean> electMissingLeaders(MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        boolean finished =
                changePartitions(
                        image.displacedPartitions(),
                        records,
                        (topic, partition) ->
                                elections.withLeader(partition, BrokerStates.of(image)));
        return new Decision<>(records, true, finished);
    }

    /** Returns the decider for an election that an operator requested. */
    public LeaderElection electionOf(ElectLeaders operation) {
        return new LeaderElection(operation, elections, partitionsPerBatchMax);
    }

    public Decision<ProducerIdBlock> allocateProducerIds(
            AllocateProducerIds operation, MetadataImage image, Turn turn) {
        BrokerImage broker = image.brokers().get(operation.brokerId());
        if (broker == null || broker.brokerEpoch() != operation.brokerEpoch()) {
            throw fencedEpoch(operation.brokerId(), operation.brokerEpoch());
        }
        long first = ProducerIdRange.next(image, turn.nowMillis());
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
     * Adds a record for each partition that {@code change} modifies. Returns false if the batch
     * limit is reached before all are done.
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
