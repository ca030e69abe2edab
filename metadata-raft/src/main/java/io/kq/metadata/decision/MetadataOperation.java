package io.kq.metadata.decision;

import io.kq.metadata.image.CoordinationImage.Coordinator;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.quota.QuotaEntity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A request to the controller, which decides operations one at a time. A rejected operation changes
 * nothing, and fails the caller's future with a {@link io.kq.protocol.RejectedException}.
 *
 * @param <R> the type of the response
 */
public interface MetadataOperation<R> {

    /** Calls the visitor's method for this kind of operation. */
    <T> T accept(Visitor<T> visitor);

    /** One method per kind of operation. */
    interface Visitor<T> {
        T onCreateTopic(CreateTopic operation);

        T onDeleteTopic(DeleteTopic operation);

        T onRestoreTopic(RestoreTopic operation);

        T onPurgeTopic(PurgeTopic operation);

        T onKeptTopic(KeptTopicOperation operation);

        T onAllocateProducerIds(AllocateProducerIds operation);

        T onAlterIsr(AlterIsr operation);

        T onElectLeaders(ElectLeaders operation);

        T onAddPartitions(AddPartitions operation);

        T onAlterTopicConfigs(AlterTopicConfigs operation);

        T onAlterBrokerConfigs(AlterBrokerConfigs operation);

        T onAlterGroupConfigs(AlterGroupConfigs operation);

        T onAlterReplicas(AlterReplicas operation);

        T onDrainBroker(DrainBroker operation);

        T onResumeBroker(ResumeBroker operation);

        T onUnregisterBroker(UnregisterBroker operation);

        T onWriteVoters(WriteVoters operation);

        T onWriteCoordinators(WriteCoordinators operation);

        T onCreateAcls(CreateAcls operation);

        T onDeleteAcls(DeleteAcls operation);

        T onUpgradeMetadata(UpgradeMetadata operation);

        T onAlterQuotas(AlterQuotas operation);

        T onAlterScramCredentials(AlterScramCredentials operation);

        T onAlterMemberships(AlterMemberships operation);

        T onStoreSignOut(StoreSignOut operation);

        T onMirror(MirrorOperation operation);

        T onBalance(BalanceOperation operation);

        T onCommitTiers(CommitTiers operation);
    }

    /**
     * Creates a topic and elects its first leaders.
     *
     * <p>Errors: INVALID_TOPIC_NAME, TOPIC_ALREADY_EXISTS, TOPIC_NAME_COLLISION,
     * INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, INVALID_REPLICA_ASSIGNMENT,
     * INSUFFICIENT_BROKERS, UNKNOWN_CONFIG (may suggest a name), INVALID_CONFIG.
     *
     * @param partitionCount 0 for the default. Must be 0 if {@code assignments} is given
     * @param replicationFactor 0 for the default. Must be 0 if {@code assignments} is given
     * @param assignments the replicas of each partition, or empty to let the controller place them
     */
    record CreateTopic(
            String name,
            int partitionCount,
            int replicationFactor,
            List<List<Integer>> assignments,
            Map<String, String> configs,
            boolean validateOnly,
            boolean ifNotExists)
            implements MetadataOperation<TopicCreation> {
        public CreateTopic {
            assignments = assignments.stream().map(List::copyOf).toList();
            configs = SortedCopy.of(configs);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onCreateTopic(this);
        }
    }

    /**
     * Deletes a topic by name, and returns its id. Errors: TOPIC_NOT_FOUND (may suggest a name).
     *
     * @param expectedId if present, a topic of this name with another id counts as not found
     */
    record DeleteTopic(String name, Optional<UUID> expectedId, boolean validateOnly)
            implements MetadataOperation<UUID> {
        public DeleteTopic(String name, boolean validateOnly) {
            this(name, Optional.empty(), validateOnly);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onDeleteTopic(this);
        }
    }

    /** Allocates a block of producer ids to a broker. Errors: FENCED_BROKER_EPOCH. */
    record AllocateProducerIds(int brokerId, long brokerEpoch)
            implements MetadataOperation<ProducerIdBlock> {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAllocateProducerIds(this);
        }
    }

    /**
     * Proposes new ISRs for partitions that a broker leads. The response has an entry for each
     * proposal: its error, or empty if it was accepted.
     *
     * <p>The whole operation can fail with FENCED_BROKER_EPOCH. Errors of a proposal:
     * FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, STALE_PARTITION_EPOCH, FENCED_BROKER_EPOCH and
     * INELIGIBLE_REPLICA (for a member), TOPIC_NOT_FOUND, PARTITION_NOT_FOUND, INVALID_ARGUMENT.
     */
    record AlterIsr(int brokerId, long brokerEpoch, List<IsrProposal> proposals)
            implements MetadataOperation<List<Optional<RejectedException>>> {

        /** The limit per operation, so that its records fit in one batch. */
        public static final int PROPOSALS_MAX = 1_000;

        public AlterIsr {
            proposals = List.copyOf(proposals);
            if (proposals.size() > PROPOSALS_MAX) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "more than " + PROPOSALS_MAX + " proposals in one request");
            }
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterIsr(this);
        }
    }

    /**
     * Elects leaders at an operator's request. The response has a result for each named partition
     * or, if none is named, for each that needed an election.
     *
     * <p>Errors of a partition: TOPIC_NOT_FOUND, PARTITION_NOT_FOUND,
     * PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE.
     *
     * @param unclean if false, elects preferred leaders. If true, gives each leaderless partition
     *     the running replica with the newest log, although it may lack committed records
     * @param partitions empty for all partitions
     * @param surveys filled in by the controller before it decides; callers leave it empty
     */
    record ElectLeaders(boolean unclean, List<TopicPartition> partitions, List<LogSurvey> surveys)
            implements MetadataOperation<List<ElectionResult>> {
        public ElectLeaders {
            partitions = List.copyOf(partitions);
            surveys = List.copyOf(surveys);
        }

        /** Returns a copy with the brokers' log reports. */
        public ElectLeaders with(List<LogSurvey> results) {
            return new ElectLeaders(unclean, partitions, results);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onElectLeaders(this);
        }
    }

    /**
     * Adds partitions to a topic.
     *
     * <p>Errors: TOPIC_NOT_FOUND, INVALID_PARTITIONS, INVALID_REPLICA_ASSIGNMENT,
     * INSUFFICIENT_BROKERS.
     *
     * @param partitionCount the new total
     * @param assignments the replicas of each new partition, or empty to let the controller place
     *     them
     */
    record AddPartitions(
            String name, int partitionCount, List<List<Integer>> assignments, boolean validateOnly)
            implements MetadataOperation<TopicCreation> {
        public AddPartitions {
            assignments = assignments.stream().map(List::copyOf).toList();
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAddPartitions(this);
        }
    }

    /**
     * Changes a topic's configs, and returns its id. Errors: TOPIC_NOT_FOUND, UNKNOWN_CONFIG,
     * INVALID_CONFIG.
     *
     * @param changes the new values by name. An empty value restores the default
     */
    record AlterTopicConfigs(
            String topic, Map<String, Optional<String>> changes, boolean validateOnly)
            implements MetadataOperation<UUID> {
        public AlterTopicConfigs {
            changes = SortedCopy.of(changes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterTopicConfigs(this);
        }
    }

    /**
     * Changes dynamic broker configs, and returns the broker's id. The calling node has already
     * validated the names and values. Errors: BROKER_NOT_FOUND.
     *
     * @param brokerId -1 for the cluster-wide default
     * @param changes the new values by name. An empty value removes the override
     */
    record AlterBrokerConfigs(
            int brokerId, Map<String, Optional<String>> changes, boolean validateOnly)
            implements MetadataOperation<Integer> {
        public AlterBrokerConfigs {
            changes = SortedCopy.of(changes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterBrokerConfigs(this);
        }
    }

    /** Changes group configs that the broker has validated, and returns how many were named. */
    record AlterGroupConfigs(
            String groupId, Map<String, Optional<String>> changes, boolean validateOnly)
            implements MetadataOperation<Integer> {
        public AlterGroupConfigs {
            changes = SortedCopy.of(changes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterGroupConfigs(this);
        }
    }

    /**
     * Starts or cancels reassignments atomically, and returns the number of partitions changed.
     *
     * <p>Errors: TOPIC_NOT_FOUND, PARTITION_NOT_FOUND, INVALID_REPLICA_ASSIGNMENT,
     * NO_REASSIGNMENT_IN_PROGRESS, INELIGIBLE_REPLICA (no in-sync replica would remain).
     *
     * @param planned whether the cluster, and not an operator, chose the targets. If false, the
     *     partitions are pinned, so that the balancer does not move them again
     */
    record AlterReplicas(List<Reassignment> reassignments, boolean validateOnly, boolean planned)
            implements MetadataOperation<Integer> {

        /** The limit per operation, so that its records fit in one batch. */
        public static final int REASSIGNMENTS_MAX = 5_000;

        public AlterReplicas {
            reassignments = List.copyOf(reassignments);
            if (reassignments.size() > REASSIGNMENTS_MAX) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "more than " + REASSIGNMENTS_MAX + " partitions in one request");
            }
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterReplicas(this);
        }

        /**
         * The reassignment of one partition.
         *
         * @param target the final replicas, or empty to cancel the reassignment in progress
         */
        public record Reassignment(TopicPartition partition, Optional<List<Integer>> target) {
            public Reassignment {
                target = target.map(List::copyOf);
            }
        }
    }

    /**
     * Moves a broker's leaderships and marks it as shutting down, so that it gets no new ones
     * (replication rule 30). Returns the number of partitions that it still leads because no other
     * replica can. Errors: BROKER_NOT_FOUND, BROKER_IN_USE.
     *
     * @param force drain even if partitions would fall below min ISR
     */
    record DrainBroker(int brokerId, boolean force) implements MetadataOperation<Integer> {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onDrainBroker(this);
        }
    }

    /** Cancels a broker's drain. Errors: BROKER_NOT_FOUND. */
    record ResumeBroker(int brokerId) implements MetadataOperation<Integer> {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onResumeBroker(this);
        }
    }

    /**
     * Unregisters a broker that is fenced and has no replicas, and returns its id. Errors:
     * BROKER_NOT_FOUND, BROKER_IN_USE.
     */
    record UnregisterBroker(int brokerId) implements MetadataOperation<Integer> {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onUnregisterBroker(this);
        }
    }

    /**
     * Records the voters that Raft has committed, and returns the voter set's version. Idempotent.
     */
    record WriteVoters(List<Voter> voters) implements MetadataOperation<Long> {
        public WriteVoters {
            voters = List.copyOf(voters);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onWriteVoters(this);
        }
    }

    /**
     * Records the leaders of coordination shards, and returns whether any changed. Idempotent.
     *
     * @param coordinators the leaders by shard
     */
    record WriteCoordinators(Map<Integer, Coordinator> coordinators)
            implements MetadataOperation<Boolean> {
        public WriteCoordinators {
            coordinators = Map.copyOf(coordinators);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onWriteCoordinators(this);
        }
    }

    /** Creates ACLs atomically, and returns how many were new. Errors: INVALID_ARGUMENT. */
    record CreateAcls(List<AclBinding> bindings, boolean validateOnly)
            implements MetadataOperation<Integer> {
        public CreateAcls {
            bindings = List.copyOf(bindings);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onCreateAcls(this);
        }
    }

    /**
     * Deletes the ACLs that match at least one filter, and returns them. With {@code validateOnly}
     * it only returns them.
     */
    record DeleteAcls(List<AclFilter> filters, boolean validateOnly)
            implements MetadataOperation<List<AclBinding>> {

        /** The limit per operation, because each filter is matched against all ACLs. */
        public static final int FILTERS_MAX = 1_000;

        public DeleteAcls {
            filters = List.copyOf(filters);
            if (filters.size() > FILTERS_MAX) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "more than " + FILTERS_MAX + " filters in one request");
            }
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onDeleteAcls(this);
        }
    }

    /**
     * Raises {@code metadata.version} to the highest level that all brokers support, and returns
     * it. Idempotent. Errors: UPGRADE_BLOCKED.
     *
     * @param readers the level that each broker reports, by broker id
     */
    record UpgradeMetadata(Map<Integer, Reader> readers) implements MetadataOperation<Integer> {
        public UpgradeMetadata {
            readers = Map.copyOf(readers);
        }

        /** The highest {@code metadata.version} that one incarnation of a broker supports. */
        public record Reader(UUID incarnationId, int versionMax) {}

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onUpgradeMetadata(this);
        }
    }

    /**
     * Changes the quotas of one entity atomically, and returns how many changed. Errors:
     * INVALID_ARGUMENT, UNKNOWN_CONFIG (may suggest a name), INVALID_CONFIG.
     *
     * @param changes the new values by name. An empty value removes the quota
     */
    record AlterQuotas(
            QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly)
            implements MetadataOperation<Integer> {
        public AlterQuotas {
            changes = SortedCopy.of(changes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.onAlterQuotas(this);
        }
    }

    /**
     * The response to {@link CreateTopic} and {@link AddPartitions}. Unless the request only
     * validated, the controller's image already has the change.
     *
     * @param topicId all zeros if a creation was only validated
     * @param created false if the topic already existed, or the request only validated
     * @param assignments empty in the response to a retry if the topic has since been deleted
     */
    record TopicCreation(
            UUID topicId, String name, boolean created, List<List<Integer>> assignments) {
        public TopicCreation {
            assignments = assignments.stream().map(List::copyOf).toList();
        }
    }

    /** The producer ids in {@code [firstId, firstId + count)}. */
    record ProducerIdBlock(long firstId, int count) {}
}
