package io.kq.metadata.controller;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.decision.BrokerDecisions;
import io.kq.metadata.decision.ClusterDecisions;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.ConfigDecisions;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.DrainDecisions;
import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.GroupConfigDecisions;
import io.kq.metadata.decision.IsrDecisions;
import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.metadata.decision.KeptTopicOperation;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.AllocateProducerIds;
import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterGroupConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.DrainBroker;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.decision.MetadataOperation.ProducerIdBlock;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.decision.MetadataOperation.UnregisterBroker;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import io.kq.metadata.decision.MetadataOperation.WriteCoordinators;
import io.kq.metadata.decision.MetadataOperation.WriteVoters;
import io.kq.metadata.decision.MirrorDecisions;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.decision.PartitionLimits;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.decision.ReassignmentDecisions;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.decision.StoreSignOut;
import io.kq.metadata.decision.TierConfigs;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.TopicDecisions;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.decision.ValidatedTopics;
import io.kq.metadata.decision.access.AccessLimit;
import io.kq.metadata.decision.access.AclDecisions;
import io.kq.metadata.decision.access.MembershipDecisions;
import io.kq.metadata.decision.access.QuotaDecisions;
import io.kq.metadata.decision.access.SignOutDecisions;
import io.kq.metadata.decision.access.UserDecisions;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.StoreHeap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Maps each {@link MetadataOperation} to the function that decides it, and to the format in which
 * its response is stored for retries. Used only on the controller's event loop.
 */
final class OperationHandlers {

    private final TopicDecisions topics;
    private final KeptTopicDecisions keptTopics;
    private final BrokerDecisions brokers;
    private final DrainDecisions drains;
    private final IsrDecisions isrs;
    private final ReassignmentDecisions reassignments;
    private final AccessLimit accessLimit;
    private final StoreHeap heap;
    private final TierConfigs tiering;

    OperationHandlers(
            TopicDefaults defaults,
            PartitionLimits limits,
            BrokerDecisions brokers,
            StoreHeap heap) {
        this.accessLimit = new AccessLimit(heap.plan().limit(HeapLimit.ACCESS_RULES)).within(heap);
        this.topics = new TopicDecisions(defaults, limits);
        this.keptTopics = new KeptTopicDecisions(topics, defaults.tiering().keepDeleted());
        this.heap = heap;
        this.tiering = defaults.tiering();
        this.brokers = brokers;
        this.drains = new DrainDecisions(brokers);
        this.isrs = new IsrDecisions();
        this.reassignments = new ReassignmentDecisions(limits);
    }

    <R> PendingOperation<R> pending(
            Optional<UUID> requestId,
            MetadataOperation<R> operation,
            ValidatedTopics validated,
            Outcome<R> outcome) {
        Handler<?> untyped = operation.accept(new Handlers(validated));
        // Safe: the visitor returns a Handler<R> for a MetadataOperation<R>.
        @SuppressWarnings("unchecked")
        Handler<R> handler = (Handler<R>) untyped;
        PendingOperation<R> pending =
                handler.kind() == null
                        ? PendingOperation.internal(handler.decider(), outcome)
                        : PendingOperation.requested(
                                requestId, handler.kind(), handler.decider(), outcome);
        return isFromNode(operation) ? pending : pending.fromClient();
    }

    /**
     * Whether only nodes send this operation. Such operations go ahead of those of clients, because
     * producers and consumers wait for them.
     */
    private static boolean isFromNode(MetadataOperation<?> operation) {
        return operation instanceof AlterIsr
                || operation instanceof CommitTiers
                || operation instanceof AllocateProducerIds
                || operation instanceof WriteCoordinators
                || operation instanceof WriteVoters;
    }

    /**
     * How to decide an operation and store its response.
     *
     * @param kind the stored format, or null if the operation is idempotent and needs none
     */
    private record Handler<R>(RequestReplies.@Nullable Kind<R> kind, Decision.Decider<R> decider) {}

    private final class Handlers implements MetadataOperation.Visitor<Handler<?>> {

        private final ValidatedTopics validated;

        Handlers(ValidatedTopics validated) {
            this.validated = validated;
        }

        @Override
        public Handler<TopicCreation> onCreateTopic(CreateTopic operation) {
            return new Handler<>(
                    RequestReplies.TOPIC_CREATION,
                    (image, turn) -> topics.create(operation, validated, image, turn));
        }

        @Override
        public Handler<UUID> onDeleteTopic(DeleteTopic operation) {
            return new Handler<>(
                    RequestReplies.TOPIC_DELETION,
                    (image, turn) -> keptTopics.delete(operation, image, turn));
        }

        @Override
        public Handler<UUID> onRestoreTopic(RestoreTopic operation) {
            return new Handler<>(
                    RequestReplies.TOPIC_RESTORED,
                    (image, turn) -> keptTopics.restore(operation, image, turn));
        }

        @Override
        public Handler<UUID> onKeptTopic(KeptTopicOperation operation) {
            return new Handler<>(
                    operation instanceof KeptTopicOperation.Delete
                            ? RequestReplies.TOPIC_DELETION
                            : RequestReplies.TOPIC_RESTORED,
                    (image, turn) -> operation.decide(keptTopics, image, turn));
        }

        @Override
        public Handler<Integer> onPurgeTopic(PurgeTopic operation) {
            return new Handler<>(
                    RequestReplies.TOPICS_PURGED,
                    (image, turn) -> KeptTopicDecisions.purge(operation, image));
        }

        @Override
        public Handler<ProducerIdBlock> onAllocateProducerIds(AllocateProducerIds operation) {
            return new Handler<>(
                    RequestReplies.PRODUCER_IDS,
                    (image, turn) -> brokers.allocateProducerIds(operation, image, turn));
        }

        /** A compare-and-set, so a retry has no second effect. */
        @Override
        public Handler<List<Optional<RejectedException>>> onAlterIsr(AlterIsr operation) {
            return new Handler<>(null, (image, turn) -> isrs.alter(operation, image));
        }

        /** Idempotent, so no response is stored. */
        @Override
        public Handler<List<Optional<RejectedException>>> onCommitTiers(CommitTiers operation) {
            return new Handler<>(
                    null, (image, turn) -> TierDecisions.commit(operation, image, turn));
        }

        @Override
        public Handler<List<ElectionResult>> onElectLeaders(ElectLeaders operation) {
            return new Handler<>(
                    RequestReplies.election(operation.partitions()), brokers.electionOf(operation));
        }

        @Override
        public Handler<TopicCreation> onAddPartitions(AddPartitions operation) {
            return new Handler<>(
                    RequestReplies.PARTITIONS_ADDED,
                    (image, turn) -> topics.addPartitions(operation, image));
        }

        @Override
        public Handler<UUID> onAlterTopicConfigs(AlterTopicConfigs operation) {
            return new Handler<>(
                    RequestReplies.TOPIC_CONFIGS,
                    (image, turn) -> ConfigDecisions.alter(operation, image, heap, tiering));
        }

        @Override
        public Handler<Integer> onAlterBrokerConfigs(AlterBrokerConfigs operation) {
            return new Handler<>(
                    RequestReplies.BROKER_CONFIGS,
                    (image, turn) -> {
                        KeptTopicDecisions.protectRestored(operation, image, turn);
                        return ConfigDecisions.alter(operation, image);
                    });
        }

        @Override
        public Handler<Integer> onAlterGroupConfigs(AlterGroupConfigs operation) {
            return new Handler<>(
                    RequestReplies.GROUP_CONFIGS,
                    (image, turn) -> GroupConfigDecisions.alter(operation, image, heap));
        }

        @Override
        public Handler<Integer> onAlterReplicas(AlterReplicas operation) {
            return new Handler<>(
                    RequestReplies.REPLICAS_ALTERED,
                    (image, turn) -> reassignments.alter(operation, image));
        }

        @Override
        public Handler<Integer> onBalance(BalanceOperation operation) {
            return new Handler<>(RequestReplies.BALANCER, operation::decide);
        }

        @Override
        public Handler<Boolean> onMirror(MirrorOperation operation) {
            return new Handler<>(
                    null,
                    (image, turn) -> new MirrorDecisions(topics).decide(operation, image, turn));
        }

        @Override
        public Handler<Integer> onDrainBroker(DrainBroker operation) {
            return new Handler<>(
                    RequestReplies.BROKER_DRAINED,
                    (image, turn) -> drains.drain(operation, image, turn));
        }

        @Override
        public Handler<Integer> onResumeBroker(ResumeBroker operation) {
            return new Handler<>(
                    RequestReplies.BROKER_RESUMED,
                    (image, turn) -> drains.resume(operation.brokerId(), image, turn));
        }

        @Override
        public Handler<Integer> onUnregisterBroker(UnregisterBroker operation) {
            return new Handler<>(
                    RequestReplies.BROKER_UNREGISTERED,
                    (image, turn) -> drains.unregister(operation.brokerId(), image));
        }

        /** Idempotent, so no response is stored. */
        @Override
        public Handler<Long> onWriteVoters(WriteVoters operation) {
            return new Handler<>(
                    null, (image, turn) -> ClusterDecisions.writeVoters(operation, image));
        }

        /** Idempotent, so no response is stored. */
        @Override
        public Handler<Boolean> onWriteCoordinators(WriteCoordinators operation) {
            return new Handler<>(
                    null, (image, turn) -> ClusterDecisions.writeCoordinators(operation, image));
        }

        @Override
        public Handler<Integer> onCreateAcls(CreateAcls operation) {
            return new Handler<>(
                    RequestReplies.ACLS_CREATED,
                    (image, turn) -> AclDecisions.create(operation, image, accessLimit));
        }

        @Override
        public Handler<List<AclBinding>> onDeleteAcls(DeleteAcls operation) {
            return new Handler<>(
                    RequestReplies.ACLS_DELETED,
                    (image, turn) -> AclDecisions.delete(operation, image));
        }

        /** Idempotent, so no response is stored. */
        @Override
        public Handler<Integer> onUpgradeMetadata(UpgradeMetadata operation) {
            return new Handler<>(
                    null, (image, turn) -> ClusterDecisions.upgrade(operation.readers(), image));
        }

        @Override
        public Handler<Integer> onAlterQuotas(AlterQuotas operation) {
            return new Handler<>(
                    RequestReplies.QUOTAS,
                    (image, turn) -> QuotaDecisions.alter(operation, image, accessLimit));
        }

        @Override
        public Handler<Boolean> onStoreSignOut(StoreSignOut operation) {
            return new Handler<>(
                    null,
                    (image, turn) ->
                            SignOutDecisions.store(operation.signOut(), image, turn.nowMillis()));
        }

        @Override
        public Handler<Integer> onAlterMemberships(AlterMemberships operation) {
            return new Handler<>(
                    RequestReplies.MEMBERSHIPS,
                    (image, turn) -> MembershipDecisions.alter(operation, image, accessLimit));
        }

        @Override
        public Handler<Integer> onAlterScramCredentials(AlterScramCredentials operation) {
            return new Handler<>(
                    RequestReplies.SCRAM_CREDENTIALS,
                    (image, turn) -> UserDecisions.alter(operation, image, accessLimit));
        }
    }
}
