package io.kq.metadata.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kq.internal.v1.AclCreatedRecord;
import io.kq.internal.v1.AclDeletedRecord;
import io.kq.internal.v1.BrokerConfigChangedRecord;
import io.kq.internal.v1.BrokerDemotionChangedRecord;
import io.kq.internal.v1.BrokerFencedRecord;
import io.kq.internal.v1.BrokerRegisteredRecord;
import io.kq.internal.v1.BrokerResumedRecord;
import io.kq.internal.v1.BrokerShuttingDownRecord;
import io.kq.internal.v1.BrokerUnfencedRecord;
import io.kq.internal.v1.BrokerUnregisteredRecord;
import io.kq.internal.v1.ClusterRecord;
import io.kq.internal.v1.ControllerTermRecord;
import io.kq.internal.v1.CoordinationFoundedRecord;
import io.kq.internal.v1.CoordinatorChangedRecord;
import io.kq.internal.v1.DecoySecretRecord;
import io.kq.internal.v1.EndpointRecord;
import io.kq.internal.v1.FeatureLevelRecord;
import io.kq.internal.v1.GroupConfigChangedRecord;
import io.kq.internal.v1.MembershipChangedRecord;
import io.kq.internal.v1.MetadataRecord;
import io.kq.internal.v1.NoOpRecord;
import io.kq.internal.v1.PartitionChangedRecord;
import io.kq.internal.v1.PartitionsAddedRecord;
import io.kq.internal.v1.ProducerIdsRecord;
import io.kq.internal.v1.QuorumVoterRecord;
import io.kq.internal.v1.QuotaChangedRecord;
import io.kq.internal.v1.RequestResultRecord;
import io.kq.internal.v1.RequestsExpiredRecord;
import io.kq.internal.v1.ScramCredentialChangedRecord;
import io.kq.internal.v1.SignOutChangedRecord;
import io.kq.internal.v1.TopicConfigChangedRecord;
import io.kq.internal.v1.TopicCreatedRecord;
import io.kq.internal.v1.TopicDeletedRecord;
import io.kq.internal.v1.VotersChangedRecord;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.Endpoint;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.BrokerDemotionChanged;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerResumed;
import io.kq.metadata.record.MetadataRecord.BrokerShuttingDown;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.BrokerUnregistered;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.CoordinationFounded;
import io.kq.metadata.record.MetadataRecord.CoordinatorChanged;
import io.kq.metadata.record.MetadataRecord.DecoySecretCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.NoOp;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.metadata.record.MetadataRecord.RequestAnswered;
import io.kq.metadata.record.MetadataRecord.RequestsExpired;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.metadata.record.MetadataRecord.VotersChanged;
import io.kq.metadata.record.RecordVisitor;
import io.kq.metadata.record.SignOutChanged;
import io.kq.metadata.record.VoterSet;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.protocol.rpc.ScramCodec;
import java.nio.ByteBuffer;
import java.util.UUID;

/** From records to protobuf. */
enum ToProto implements RecordVisitor<MetadataRecord> {
    INSTANCE;

    static ByteString bytes(UUID id) {
        ByteBuffer buffer = ByteBuffer.allocate(16);
        buffer.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return UnsafeByteOperations.unsafeWrap(buffer.array());
    }

    @Override
    public MetadataRecord onFeatureLevelChanged(FeatureLevelChanged record) {
        return MetadataRecord.newBuilder()
                .setFeatureLevel(
                        FeatureLevelRecord.newBuilder()
                                .setFeature(record.feature())
                                .setLevel(record.level()))
                .build();
    }

    @Override
    public MetadataRecord onClusterCreated(ClusterCreated record) {
        return MetadataRecord.newBuilder()
                .setCluster(
                        ClusterRecord.newBuilder()
                                .setClusterId(record.clusterId())
                                .setCreatedAtMs(record.createdAtMillis())
                                .setCoordinationShardCount(record.coordinationShardCount())
                                .setLastBatchSequence(record.lastBatchSequence())
                                .addAllTerms(record.terms().stream().map(ToProto::term).toList()))
                .build();
    }

    static ControllerTermRecord term(ControllerTerm term) {
        return ControllerTermRecord.newBuilder()
                .setTerm(term.term())
                .setFirstSequence(term.firstSequence())
                .setStartedAtMs(term.startedAtMillis())
                .build();
    }

    @Override
    public MetadataRecord onBrokerRegistered(BrokerRegistered record) {
        BrokerRegisteredRecord.Builder broker =
                BrokerRegisteredRecord.newBuilder()
                        .setBrokerId(record.brokerId())
                        .setIncarnationId(bytes(record.incarnationId()))
                        .setBrokerEpoch(record.brokerEpoch())
                        .setRack(record.rack())
                        .setCleanShutdown(record.cleanShutdown())
                        .setVersion(record.version())
                        .setRegisteredAtMs(record.registeredAtMillis())
                        .setControllerOnly(record.controllerOnly());
        for (Endpoint endpoint : record.endpoints()) {
            broker.addEndpoints(
                    EndpointRecord.newBuilder()
                            .setListener(endpoint.listener())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())
                            .setProtocol(endpoint.protocol()));
        }
        record.directoryIds().forEach(id -> broker.addDirectoryIds(bytes(id)));
        return MetadataRecord.newBuilder().setBrokerRegistered(broker).build();
    }

    @Override
    public MetadataRecord onBrokerFenced(BrokerFenced record) {
        return MetadataRecord.newBuilder()
                .setBrokerFenced(
                        BrokerFencedRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch())
                                .setAtMs(record.atMillis()))
                .build();
    }

    @Override
    public MetadataRecord onBrokerUnfenced(BrokerUnfenced record) {
        return MetadataRecord.newBuilder()
                .setBrokerUnfenced(
                        BrokerUnfencedRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch())
                                .setAtMs(record.atMillis()))
                .build();
    }

    @Override
    public MetadataRecord onBrokerShuttingDown(BrokerShuttingDown record) {
        return MetadataRecord.newBuilder()
                .setBrokerShuttingDown(
                        BrokerShuttingDownRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch())
                                .setAtMs(record.atMillis()))
                .build();
    }

    @Override
    public MetadataRecord onBrokerDemotionChanged(BrokerDemotionChanged record) {
        return MetadataRecord.newBuilder()
                .setBrokerDemotionChanged(
                        BrokerDemotionChangedRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch())
                                .setDemoted(record.demoted()))
                .build();
    }

    @Override
    public MetadataRecord onBrokerResumed(BrokerResumed record) {
        return MetadataRecord.newBuilder()
                .setBrokerResumed(
                        BrokerResumedRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch())
                                .setAtMs(record.atMillis()))
                .build();
    }

    @Override
    public MetadataRecord onBrokerUnregistered(BrokerUnregistered record) {
        return MetadataRecord.newBuilder()
                .setBrokerUnregistered(
                        BrokerUnregisteredRecord.newBuilder()
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch()))
                .build();
    }

    @Override
    public MetadataRecord onTopicCreated(TopicCreated record) {
        TopicCreatedRecord.Builder topic =
                TopicCreatedRecord.newBuilder()
                        .setTopicId(bytes(record.topicId()))
                        .setName(record.name())
                        .putAllConfigs(record.configs())
                        .setInternal(record.internal())
                        .setCreatedAtMs(record.createdAtMillis());
        record.partitions()
                .forEach(state -> topic.addPartitions(PartitionStateCodec.toProto(state)));
        return MetadataRecord.newBuilder().setTopicCreated(topic).build();
    }

    @Override
    public MetadataRecord onPartitionChanged(PartitionChanged record) {
        return MetadataRecord.newBuilder()
                .setPartitionChanged(
                        PartitionChangedRecord.newBuilder()
                                .setTopicId(bytes(record.topicId()))
                                .setPartition(record.partition())
                                .setState(PartitionStateCodec.toProto(record.state())))
                .build();
    }

    @Override
    public MetadataRecord onPartitionsAdded(PartitionsAdded record) {
        PartitionsAddedRecord.Builder added =
                PartitionsAddedRecord.newBuilder()
                        .setTopicId(bytes(record.topicId()))
                        .setFirstPartition(record.firstPartition());
        record.partitions()
                .forEach(state -> added.addPartitions(PartitionStateCodec.toProto(state)));
        return MetadataRecord.newBuilder().setPartitionsAdded(added).build();
    }

    @Override
    public MetadataRecord onTopicDeleted(TopicDeleted record) {
        return MetadataRecord.newBuilder()
                .setTopicDeleted(
                        TopicDeletedRecord.newBuilder().setTopicId(bytes(record.topicId())))
                .build();
    }

    @Override
    public MetadataRecord onTopicConfigChanged(TopicConfigChanged record) {
        TopicConfigChangedRecord.Builder changed =
                TopicConfigChangedRecord.newBuilder()
                        .setTopicId(bytes(record.topicId()))
                        .setKey(record.key());
        record.value().ifPresent(changed::setValue);
        return MetadataRecord.newBuilder().setTopicConfigChanged(changed).build();
    }

    @Override
    public MetadataRecord onBrokerConfigChanged(BrokerConfigChanged record) {
        BrokerConfigChangedRecord.Builder changed =
                BrokerConfigChangedRecord.newBuilder()
                        .setBrokerId(record.brokerId())
                        .setKey(record.key());
        record.value().ifPresent(changed::setValue);
        return MetadataRecord.newBuilder().setBrokerConfigChanged(changed).build();
    }

    @Override
    public MetadataRecord onGroupConfigChanged(GroupConfigChanged record) {
        GroupConfigChangedRecord.Builder changed =
                GroupConfigChangedRecord.newBuilder()
                        .setGroupId(record.groupId())
                        .setKey(record.key());
        record.value().ifPresent(changed::setValue);
        return MetadataRecord.newBuilder().setGroupConfigChanged(changed).build();
    }

    @Override
    public MetadataRecord onProducerIdsAllocated(ProducerIdsAllocated record) {
        return MetadataRecord.newBuilder()
                .setProducerIds(
                        ProducerIdsRecord.newBuilder()
                                .setNextProducerId(record.nextProducerId())
                                .setBrokerId(record.brokerId())
                                .setBrokerEpoch(record.brokerEpoch()))
                .build();
    }

    @Override
    public MetadataRecord onRequestAnswered(RequestAnswered record) {
        return MetadataRecord.newBuilder()
                .setRequestResult(
                        RequestResultRecord.newBuilder()
                                .setRequestId(bytes(record.requestId()))
                                .setResult(UnsafeByteOperations.unsafeWrap(record.result()))
                                .setAtMs(record.atMillis()))
                .build();
    }

    @Override
    public MetadataRecord onRequestsExpired(RequestsExpired record) {
        RequestsExpiredRecord.Builder expired = RequestsExpiredRecord.newBuilder();
        record.requestIds().forEach(id -> expired.addRequestIds(bytes(id)));
        return MetadataRecord.newBuilder().setRequestsExpired(expired).build();
    }

    @Override
    public MetadataRecord onVotersChanged(VotersChanged record) {
        VotersChangedRecord.Builder changed =
                VotersChangedRecord.newBuilder().setVersion(record.voters().version());
        record.voters().voters().forEach(voter -> changed.addVoters(voter(voter)));
        return MetadataRecord.newBuilder().setVotersChanged(changed).build();
    }

    private static QuorumVoterRecord voter(VoterSet.Voter voter) {
        return QuorumVoterRecord.newBuilder()
                .setNodeId(voter.nodeId())
                .setDirectoryId(bytes(voter.directoryId()))
                .setHost(voter.host())
                .setPort(voter.port())
                .build();
    }

    @Override
    public MetadataRecord onCoordinationFounded(CoordinationFounded record) {
        CoordinationFoundedRecord.Builder founded = CoordinationFoundedRecord.newBuilder();
        record.founders().forEach(voter -> founded.addFounders(voter(voter)));
        return MetadataRecord.newBuilder().setCoordinationFounded(founded).build();
    }

    @Override
    public MetadataRecord onCoordinatorChanged(CoordinatorChanged record) {
        return MetadataRecord.newBuilder()
                .setCoordinatorChanged(
                        CoordinatorChangedRecord.newBuilder()
                                .setShard(record.shard())
                                .setNodeId(record.nodeId())
                                .setTerm(record.term()))
                .build();
    }

    @Override
    public MetadataRecord onAclCreated(AclCreated record) {
        return MetadataRecord.newBuilder()
                .setAclCreated(
                        AclCreatedRecord.newBuilder().setAcl(AclCodec.toProto(record.binding())))
                .build();
    }

    @Override
    public MetadataRecord onAclDeleted(AclDeleted record) {
        return MetadataRecord.newBuilder()
                .setAclDeleted(
                        AclDeletedRecord.newBuilder().setAcl(AclCodec.toProto(record.binding())))
                .build();
    }

    @Override
    public MetadataRecord onQuotaChanged(QuotaChanged record) {
        QuotaChangedRecord.Builder changed =
                QuotaChangedRecord.newBuilder()
                        .setEntity(QuotaCodec.toProto(record.entity()))
                        .setName(record.name());
        record.value()
                .ifPresent(value ->
                        QuotaCodec.write(value, changed::setValue, changed::setDecimalValue));
        return MetadataRecord.newBuilder().setQuotaChanged(changed).build();
    }

    @Override
    public MetadataRecord onDecoySecretCreated(DecoySecretCreated record) {
        return MetadataRecord.newBuilder()
                .setDecoySecret(DecoySecretRecord.newBuilder().setKey(bytes(record.secret().key())))
                .build();
    }

    @Override
    public MetadataRecord onSignOutChanged(SignOutChanged record) {
        return MetadataRecord.newBuilder()
                .setSignOutChanged(
                        SignOutChangedRecord.newBuilder()
                                .setUser(record.signOut().user())
                                .setIssuedAtMillis(record.signOut().issuedAtMillis())
                                .setExpiresAtMillis(record.signOut().expiresAtMillis())
                                .setPresent(record.present()))
                .build();
    }

    @Override
    public MetadataRecord onMembershipChanged(MembershipChanged record) {
        return MetadataRecord.newBuilder()
                .setMembershipChanged(
                        MembershipChangedRecord.newBuilder()
                                .setGroup(record.membership().group())
                                .setUser(record.membership().user())
                                .setPresent(record.present()))
                .build();
    }

    @Override
    public MetadataRecord onScramCredentialChanged(ScramCredentialChanged record) {
        return MetadataRecord.newBuilder()
                .setScramCredentialChanged(
                        ScramCredentialChangedRecord.newBuilder()
                                .setUser(record.user())
                                .setChange(
                                        ScramCodec.toProto(
                                                record.mechanism(), record.credential())))
                .build();
    }

    @Override
    public MetadataRecord onBalancerPolicyChanged(BalancerPolicyChanged record) {
        return MetadataRecord.newBuilder()
                .setBalancerPolicy(BalancerCodec.encode(record.policy()))
                .build();
    }

    @Override
    public MetadataRecord onBalancerRunChanged(BalancerRunChanged record) {
        return MetadataRecord.newBuilder()
                .setBalancerRun(BalancerCodec.encode(record.run()))
                .build();
    }

    @Override
    public MetadataRecord onPartitionsPinned(PartitionsPinned record) {
        return MetadataRecord.newBuilder()
                .setPartitionsPinned(BalancerCodec.encode(record))
                .build();
    }

    @Override
    public MetadataRecord onTierChanged(TierChanged record) {
        return TierCodec.encode(record.fact());
    }

    @Override
    public MetadataRecord onMirrorChanged(MirrorChanged record) {
        return MirrorRecords.encode(record.fact());
    }

    @Override
    public MetadataRecord onNoOp(NoOp record) {
        return MetadataRecord.newBuilder().setNoOp(NoOpRecord.getDefaultInstance()).build();
    }
}
