package io.kq.metadata.record;

import io.kq.protocol.SortedCopy;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One decided fact. All time, chance and policy are already resolved in it: applying it is pure and
 * the same on every node. The set is closed; a node that meets a record it does not know stops.
 */
public sealed interface MetadataRecord {

    /** Calls the visitor's method for this kind of record. */
    <R> R accept(RecordVisitor<R> visitor);

    /**
     * From which {@link FeatureLevel#METADATA} on it may be written: nodes that are below it could
     * not read it. A kind of record, or a field, that came later says so here.
     */
    default int readableFrom() {
        return FeatureLevel.METADATA_FIRST;
    }

    /** What record types and fields may be written from here on. */
    record FeatureLevelChanged(String feature, int level) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onFeatureLevelChanged(this);
        }
    }

    /**
     * The cluster's birth.
     *
     * @param lastBatchSequence 0 but in a snapshot
     * @param terms empty but in a snapshot
     */
    record ClusterCreated(
            String clusterId,
            long createdAtMillis,
            int coordinationShardCount,
            long lastBatchSequence,
            List<ControllerTerm> terms)
            implements MetadataRecord {

        public ClusterCreated {
            terms = List.copyOf(terms);
        }

        public ClusterCreated(
                String clusterId,
                long createdAtMillis,
                int coordinationShardCount,
                long lastBatchSequence) {
            this(clusterId, createdAtMillis, coordinationShardCount, lastBatchSequence, List.of());
        }

        @Override
        public int readableFrom() {
            return terms.isEmpty()
                    ? FeatureLevel.METADATA_FIRST
                    : Capability.CONTROLLER_TERMS.level();
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onClusterCreated(this);
        }
    }

    /**
     * A process said that it is this broker. It is fenced until it has caught up.
     *
     * @param controllerOnly it never hosts a partition replica
     */
    record BrokerRegistered(
            int brokerId,
            UUID incarnationId,
            long brokerEpoch,
            List<Endpoint> endpoints,
            String rack,
            List<UUID> directoryIds,
            boolean cleanShutdown,
            String version,
            long registeredAtMillis,
            boolean controllerOnly)
            implements MetadataRecord {
        public BrokerRegistered {
            endpoints = List.copyOf(endpoints);
            directoryIds = List.copyOf(directoryIds);
        }

        @Override
        public int readableFrom() {
            return controllerOnly
                    ? Capability.CONTROLLER_ONLY_NODES.level()
                    : FeatureLevel.METADATA_FIRST;
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerRegistered(this);
        }
    }

    /** The session of this incarnation ended. Of no effect on another broker epoch. */
    record BrokerFenced(int brokerId, long brokerEpoch, long atMillis) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerFenced(this);
        }
    }

    /** The broker is up and has the newest metadata. Of no effect on another broker epoch. */
    record BrokerUnfenced(int brokerId, long brokerEpoch, long atMillis) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerUnfenced(this);
        }
    }

    /**
     * The broker is about to stop, or an operator wants it empty of work: it gets no leaderships
     * and joins no ISR until it registers anew or is resumed. Of no effect on another broker epoch.
     */
    record BrokerShuttingDown(int brokerId, long brokerEpoch, long atMillis)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerShuttingDown(this);
        }
    }

    /** A node was demoted for a slow disk, or reinstated. Of no effect on another broker epoch. */
    record BrokerDemotionChanged(int brokerId, long brokerEpoch, boolean demoted)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerDemotionChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.DISK_DEMOTION.level();
        }
    }

    /** The broker stays after all. Of no effect on another broker epoch. */
    record BrokerResumed(int brokerId, long brokerEpoch, long atMillis) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerResumed(this);
        }
    }

    /** The broker left for good. Of no effect on another broker epoch. */
    record BrokerUnregistered(int brokerId, long brokerEpoch) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerUnregistered(this);
        }
    }

    /** A topic with all its partitions. */
    record TopicCreated(
            UUID topicId,
            String name,
            List<PartitionState> partitions,
            Map<String, String> configs,
            boolean internal,
            long createdAtMillis)
            implements MetadataRecord {
        public TopicCreated {
            partitions = List.copyOf(partitions);
            configs = SortedCopy.of(configs);
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onTopicCreated(this);
        }
    }

    /**
     * A partition's new state, whole. A compare-and-set: of no effect unless {@code
     * state.partitionEpoch()} is one above the present one (invariant M6).
     */
    record PartitionChanged(UUID topicId, int partition, PartitionState state)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onPartitionChanged(this);
        }

        @Override
        public int readableFrom() {
            if (state.lostBeforeOffset() > 0) {
                return Capability.INFERRED_LOG_STARTS.level();
            }
            return state.lateCommitEpoch() > 0
                    ? Capability.LOG_HISTORIES.level()
                    : FeatureLevel.METADATA_FIRST;
        }
    }

    /**
     * More partitions, behind those that the topic has. A compare-and-set: of no effect unless the
     * topic has {@code firstPartition} of them.
     */
    record PartitionsAdded(UUID topicId, int firstPartition, List<PartitionState> partitions)
            implements MetadataRecord {
        public PartitionsAdded {
            partitions = List.copyOf(partitions);
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onPartitionsAdded(this);
        }
    }

    /** A topic is gone. Its name may come back under another id (invariant M7). */
    record TopicDeleted(UUID topicId) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onTopicDeleted(this);
        }
    }

    /** One setting of a topic; empty: back to its default. */
    record TopicConfigChanged(UUID topicId, String key, Optional<String> value)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onTopicConfigChanged(this);
        }
    }

    /** All producer ids below {@code nextProducerId} are given away. */
    record ProducerIdsAllocated(long nextProducerId, int brokerId, long brokerEpoch)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onProducerIdsAllocated(this);
        }
    }

    /**
     * What a mutating request was answered: stands in the same batch as its effect (invariant M8).
     * The bytes belong to the record and are never changed.
     */
    @SuppressWarnings("ArrayRecordComponent")
    record RequestAnswered(UUID requestId, byte[] result, long atMillis) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onRequestAnswered(this);
        }
    }

    /** These requests' answers are forgotten: nobody repeats them any more. */
    record RequestsExpired(List<UUID> requestIds) implements MetadataRecord {
        public RequestsExpired {
            requestIds = List.copyOf(requestIds);
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onRequestsExpired(this);
        }
    }

    /**
     * The voters are these from now on: Raft has committed it. Of no effect unless the version is
     * above the last one's.
     */
    record VotersChanged(VoterSet voters) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onVotersChanged(this);
        }
    }

    /**
     * The coordination shards are begun by these voters, each with the list of all. Of no effect
     * the second time.
     */
    record CoordinationFounded(List<VoterSet.Voter> founders) implements MetadataRecord {
        public CoordinationFounded {
            founders = List.copyOf(founders);
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onCoordinationFounded(this);
        }
    }

    /**
     * A node leads a coordination shard. Of no effect unless the term, of the shard's log, is above
     * the last one's.
     */
    record CoordinatorChanged(int shard, int nodeId, long term) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onCoordinatorChanged(this);
        }
    }

    /** An ACL. Of no effect if it is there. */
    record AclCreated(AclBinding binding) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onAclCreated(this);
        }

        @Override
        public int readableFrom() {
            if (binding.isExtended()) {
                return Capability.EXTENDED_ACLS.level();
            }
            return binding.type() == ResourceType.SUBJECT
                    ? Capability.SCHEMA_REGISTRY.level()
                    : Capability.ACLS.level();
        }
    }

    /** The ACL is gone. Of no effect if it is not there. */
    record AclDeleted(AclBinding binding) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onAclDeleted(this);
        }

        @Override
        public int readableFrom() {
            return Capability.ACLS.level();
        }
    }

    /**
     * A setting of a broker that counts while it runs; empty: what it was started with counts
     * again.
     *
     * @param brokerId {@link #ALL}: of all brokers that have none of their own
     */
    record BrokerConfigChanged(int brokerId, String key, Optional<String> value)
            implements MetadataRecord {

        public static final int ALL = -1;

        /** In place of a broker: the active controller's static value, which all nodes apply. */
        public static final int CONTROLLER_STATIC = -2;

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBrokerConfigChanged(this);
        }

        @Override
        public int readableFrom() {
            return brokerId == CONTROLLER_STATIC
                    ? Capability.TOPIC_DEFAULTS.level()
                    : Capability.DYNAMIC_BROKER_CONFIGS.level();
        }
    }

    /** A config of a group, which need not exist; empty restores the default. */
    record GroupConfigChanged(String groupId, String key, Optional<String> value)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onGroupConfigChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.GROUP_CONFIGS.level();
        }
    }

    /**
     * A quota of clients; empty: there is none.
     *
     * @param name of a {@link QuotaKind}, perhaps of a later version
     */
    record QuotaChanged(QuotaEntity entity, String name, Optional<Double> value)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onQuotaChanged(this);
        }

        @Override
        public int readableFrom() {
            if (entity.ip().isPresent()) {
                return Capability.IP_QUOTAS.level();
            }
            return QuotaKind.isByteRate(name)
                    ? Capability.QUOTAS.level()
                    : Capability.REQUEST_QUOTAS.level();
        }
    }

    /** A user's credential for one mechanism; empty: it is deleted. */
    record ScramCredentialChanged(
            String user, ScramMechanism mechanism, Optional<ScramCredential> credential)
            implements MetadataRecord {
        public ScramCredentialChanged {
            if (credential.isPresent() && credential.get().mechanism() != mechanism) {
                throw new IllegalArgumentException(credential.get() + " is not for " + mechanism);
            }
        }

        /** The record that sets a credential. */
        public static ScramCredentialChanged of(String user, ScramCredential credential) {
            return new ScramCredentialChanged(
                    user, credential.mechanism(), Optional.of(credential));
        }

        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onScramCredentialChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.SCRAM_USERS.level();
        }
    }

    /** A change of what a user's logins stand for. */
    sealed interface UserRecord extends MetadataRecord permits MembershipChanged, SignOutChanged {
        @Override
        default int readableFrom() {
            return (this instanceof SignOutChanged ? Capability.SIGN_OUTS : Capability.USER_GROUPS)
                    .level();
        }
    }

    /** The cluster's secret for the SCRAM salts of unknown users. Written once. */
    record DecoySecretCreated(DecoySecret secret) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onDecoySecretCreated(this);
        }

        @Override
        public int readableFrom() {
            return Capability.DECOY_SECRET.level();
        }
    }

    /** The balancer's policy, whole. */
    record BalancerPolicyChanged(BalancerPolicy policy) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBalancerPolicyChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.BALANCER.level();
        }
    }

    /** The balancer's run, whole. */
    record BalancerRunChanged(BalancerRun run) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onBalancerRunChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.BALANCER.level();
        }
    }

    /** The balancer does not move pinned partitions. Of no effect unless the topic exists. */
    record PartitionsPinned(UUID topicId, List<Integer> partitions, boolean pinned)
            implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onPartitionsPinned(this);
        }

        @Override
        public int readableFrom() {
            return Capability.BALANCER.level();
        }
    }

    /** A change of tiered storage. */
    record TierChanged(TierFact fact) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onTierChanged(this);
        }

        @Override
        public int readableFrom() {
            return fact.readableFrom();
        }
    }

    /** A change of a mirror. One about a topic that does not exist has no effect. */
    record MirrorChanged(MirrorFact fact) implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onMirrorChanged(this);
        }

        @Override
        public int readableFrom() {
            return Capability.MIRRORS.level();
        }
    }

    /** Nothing: keeps followers' commit index fresh and reaches a voter that lost its disk. */
    record NoOp() implements MetadataRecord {
        @Override
        public <R> R accept(RecordVisitor<R> visitor) {
            return visitor.onNoOp(this);
        }
    }
}
