package io.kq.client;

import io.kq.client.admin.AclsCreated;
import io.kq.client.admin.ClientList;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.DeletionOutcome;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.HoldDescription;
import io.kq.client.admin.MembershipsAltered;
import io.kq.client.admin.MetadataUpgrade;
import io.kq.client.admin.Mirrors;
import io.kq.client.admin.NewPartitions;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.NodeAnswer;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ProbeStep;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.client.admin.RestorePoint;
import io.kq.client.admin.SchemaRegistry;
import io.kq.client.admin.ShareGroups;
import io.kq.client.admin.TierDescription;
import io.kq.client.admin.TierOffset;
import io.kq.client.admin.TopicCreated;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicPage;
import io.kq.client.admin.TrafficCounts;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.admin.TransactionListing;
import io.kq.client.admin.VoterChange;
import io.kq.client.group.GroupOffset;
import io.kq.client.metadata.OffsetQuery;
import io.kq.client.rpc.AdminCalls;
import io.kq.client.rpc.DeletionCalls;
import io.kq.client.rpc.MirrorCalls;
import io.kq.client.rpc.OffsetCalls;
import io.kq.client.rpc.OperatorCalls;
import io.kq.client.rpc.ReplicaCalls;
import io.kq.client.rpc.RestorePointCalls;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.access.AclCalls;
import io.kq.client.rpc.access.QuotaCalls;
import io.kq.client.rpc.access.UserCalls;
import io.kq.client.rpc.group.GroupCalls;
import io.kq.client.rpc.schema.SchemaCalls;
import io.kq.client.rpc.share.ShareGroupCalls;
import io.kq.client.rpc.transaction.TransactionCalls;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.RandomSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** The admin client: unary calls over one channel; nothing runs between them. */
final class AdminClient implements KqAdmin {

    private final AdminConnection connection;
    private final AdminCalls calls;
    private final OperatorCalls operator;
    private final OffsetCalls offsets;
    private final DeletionCalls deletions;
    private final GroupCalls groups;
    private final AclCalls acls;
    private final QuotaCalls quotas;
    private final UserCalls users;
    private final Mirrors mirrors;
    private final SchemaRegistry schemas;
    private final ShareGroups shareGroups;
    private final ReplicaCalls replicas;
    private final TransactionCalls transactions;
    private final OffsetCalls stableOffsets;

    AdminClient(ClientConfig config) {
        connection = AdminConnection.open(config);
        UnaryCalls unary = connection.unary();
        calls = new AdminCalls(unary, RandomSource.secure());
        operator = new OperatorCalls(unary, RandomSource.secure());
        offsets = new OffsetCalls(unary);
        stableOffsets = offsets.readCommitted();
        transactions = new TransactionCalls(unary);
        deletions = new DeletionCalls(unary);
        groups = new GroupCalls(unary);
        replicas = new ReplicaCalls(unary);
        acls = new AclCalls(unary, RandomSource.secure());
        quotas = new QuotaCalls(unary, RandomSource.secure());
        users = new UserCalls(unary, RandomSource.secure());
        mirrors = new MirrorCalls(unary, RandomSource.secure());
        schemas = new SchemaCalls(unary);
        shareGroups = new ShareGroupCalls(unary);
    }

    @Override
    public CompletableFuture<TopicCreated> createTopic(NewTopic topic) {
        return calls.createTopic(topic);
    }

    @Override
    public CompletableFuture<Map<String, CreationOutcome>> createTopics(
            Collection<NewTopic> topics) {
        return calls.createTopics(topics);
    }

    @Override
    public CompletableFuture<Void> deleteTopic(String name) {
        return calls.deleteTopic(name);
    }

    @Override
    public CompletableFuture<List<TopicDescription>> listTopics() {
        return calls.listTopics();
    }

    @Override
    public CompletableFuture<TopicPage> listTopicPage(String pageToken) {
        return calls.listTopicPage(List.of(), pageToken);
    }

    @Override
    public CompletableFuture<List<String>> listTopicNames(boolean includeInternal) {
        return calls.listTopicNames(includeInternal);
    }

    @Override
    public CompletableFuture<Integer> defaultMinInsyncReplicas() {
        return calls.defaultMinInsyncReplicas();
    }

    @Override
    public CompletableFuture<TopicDescription> describeTopic(String name) {
        return calls.describeTopic(name);
    }

    @Override
    public CompletableFuture<Map<String, TopicDescription>> describeTopics(
            Collection<String> names) {
        return calls.describeTopics(names);
    }

    @Override
    public CompletableFuture<ClusterDescription> describeCluster() {
        return calls.describeCluster();
    }

    @Override
    public CompletableFuture<ClusterDescription.Health> health() {
        return calls.health();
    }

    @Override
    public CompletableFuture<HealthReport> healthReport() {
        return calls.healthReport();
    }

    @Override
    public CompletableFuture<List<ProbeStep>> probeCluster() {
        return calls.probeCluster();
    }

    @Override
    public CompletableFuture<NodeAnswer> askNode() {
        return calls.askNode();
    }

    @Override
    public CompletableFuture<List<TrafficCounts>> traffic() {
        return calls.traffic();
    }

    @Override
    public CompletableFuture<ClientList> listClients(ClientList.Filter filter) {
        return calls.listClients(filter);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listOffsets(
            Map<TopicPartition, KqConsumer.Position> positions) {
        return StartOffsets.resolve(positions, offsets);
    }

    /**
     * The high watermark is asked for first: what is written between two tries of the same deletion
     * must not go with the second.
     */
    @Override
    public CompletableFuture<Map<TopicPartition, DeletionOutcome>> deleteRecords(
            Map<TopicPartition, Long> beforeOffsets) {
        return StartOffsets.resolve(StartOffsets.ofDeletions(beforeOffsets), offsets)
                .thenCompose(deletions::delete);
    }

    @Override
    public CompletableFuture<TopicDescription> createPartitions(NewPartitions partitions) {
        return operator.createPartitions(partitions);
    }

    @Override
    public CompletableFuture<List<ConfigDescription>> describeConfigs(ConfigResource resource) {
        return operator.describeConfigs(resource);
    }

    @Override
    public CompletableFuture<List<String>> alterConfigs(
            ConfigResource resource, Map<String, Optional<String>> changes, boolean validateOnly) {
        return operator.alterConfigs(resource, changes, validateOnly);
    }

    @Override
    public CompletableFuture<List<String>> appendToConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return operator.appendToConfig(resource, name, elements, validateOnly);
    }

    @Override
    public CompletableFuture<List<String>> subtractFromConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return operator.subtractFromConfig(resource, name, elements, validateOnly);
    }

    @Override
    public CompletableFuture<List<ElectionOutcome>> electLeaders(
            boolean unclean, List<TopicPartition> partitions) {
        return operator.electLeaders(unclean, partitions);
    }

    @Override
    public CompletableFuture<Integer> alterReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        return operator.alterReplicas(targets, validateOnly, false);
    }

    @Override
    public CompletableFuture<Integer> alterPlannedReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        return operator.alterReplicas(targets, validateOnly, true);
    }

    @Override
    public CompletableFuture<BalanceStatus> describeBalance(int maxMoves) {
        return operator.describeBalance(maxMoves);
    }

    @Override
    public CompletableFuture<Integer> alterBalance(BalanceCommand command) {
        return operator.alterBalance(command);
    }

    @Override
    public CompletableFuture<List<ReassignmentDescription>> listReassignments() {
        return operator.listReassignments();
    }

    @Override
    public CompletableFuture<SortedMap<TopicPartition, List<Integer>>> planReassignments(
            PlacementWish wish) {
        return operator.planReassignments(wish);
    }

    @Override
    public CompletableFuture<ClusterDescription.Quorum> describeQuorum() {
        return operator.describeQuorum();
    }

    @Override
    public CompletableFuture<VoterChange> addVoter(int nodeId) {
        return operator.addVoter(nodeId);
    }

    @Override
    public CompletableFuture<VoterChange> removeVoter(int nodeId) {
        return operator.removeVoter(nodeId);
    }

    @Override
    public CompletableFuture<VoterChange> replaceVoter(int nodeId) {
        return operator.replaceVoter(nodeId);
    }

    @Override
    public CompletableFuture<MetadataUpgrade> upgradeMetadata(boolean validateOnly) {
        return operator.upgradeMetadata(validateOnly);
    }

    @Override
    public CompletableFuture<ClusterBackup> exportMetadata() {
        return operator.exportMetadata();
    }

    @Override
    public CompletableFuture<Integer> drainBroker(int brokerId, boolean force) {
        return operator.drainBroker(brokerId, force);
    }

    @Override
    public CompletableFuture<Void> resumeBroker(int brokerId) {
        return operator.resumeBroker(brokerId);
    }

    @Override
    public CompletableFuture<List<GroupListing>> listGroups() {
        return groups.list();
    }

    @Override
    public CompletableFuture<GroupDescription> describeGroup(String group) {
        return groups.describe(group);
    }

    @Override
    public CompletableFuture<Void> deleteGroup(String group) {
        return groups.delete(group);
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> deleteGroupOffsets(
            String group, Set<TopicPartition> partitions) {
        return groups.deleteOffsets(group, partitions, false);
    }

    @Override
    public CompletableFuture<Void> setGroupOffsets(
            String group, Map<TopicPartition, GroupOffset> offsets, boolean validateOnly) {
        return groups.setOffsets(group, offsets, validateOnly);
    }

    @Override
    public CompletableFuture<AclsCreated> createAcls(
            Collection<AclBinding> bindings, boolean validateOnly) {
        return acls.create(bindings, validateOnly);
    }

    @Override
    public CompletableFuture<List<AclBinding>> deleteAcls(
            Collection<AclFilter> filters, boolean validateOnly) {
        return acls.delete(filters, validateOnly);
    }

    @Override
    public CompletableFuture<List<AclBinding>> listAcls(Collection<AclFilter> filters) {
        return acls.list(filters);
    }

    @Override
    public CompletableFuture<Void> alterQuotas(
            QuotaEntity entity, Map<String, Optional<Long>> changes, boolean validateOnly) {
        return quotas.alter(entity, changes, validateOnly);
    }

    @Override
    public CompletableFuture<Void> alterQuotaValues(
            QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly) {
        return quotas.alter(entity, changes, validateOnly);
    }

    @Override
    public CompletableFuture<List<Quota>> listQuotas() {
        return quotas.list();
    }

    @Override
    public CompletableFuture<Void> alterScramCredentials(
            String user,
            Collection<ScramCredential> set,
            Collection<ScramMechanism> deleted,
            boolean validateOnly) {
        return users.alter(user, set, deleted, validateOnly);
    }

    @Override
    public CompletableFuture<List<ScramCredentialInfo>> listScramCredentials() {
        return users.list();
    }

    @Override
    public CompletableFuture<MembershipsAltered> alterMemberships(
            Collection<UserMembership> added, Collection<UserMembership> removed, boolean dryRun) {
        return users.alterMemberships(added, removed, dryRun);
    }

    @Override
    public CompletableFuture<List<UserMembership>> listMemberships() {
        return users.listMemberships();
    }

    @Override
    public Mirrors mirrors() {
        return mirrors;
    }

    @Override
    public SchemaRegistry schemas() {
        return schemas;
    }

    @Override
    public ShareGroups shareGroups() {
        return shareGroups;
    }

    @Override
    public CompletableFuture<Void> unregisterBroker(int brokerId) {
        return operator.unregisterBroker(brokerId);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listMaxTimestampOffsets(
            Set<TopicPartition> partitions) {
        return offsets.findAll(partitions, OffsetQuery.Kind.MAX_TIMESTAMP);
    }

    @Override
    public CompletableFuture<List<ReplicaDescription>> listReplicas(
            int brokerId, Collection<String> topics) {
        return replicas.replicas(brokerId, topics);
    }

    @Override
    public CompletableFuture<List<TierDescription>> describeTiers(String topic) {
        return replicas.tiers(topic);
    }

    @Override
    public CompletableFuture<List<HoldDescription>> describeHolds(String topic) {
        return replicas.holds(topic);
    }

    @Override
    public DeletedTopics deletedTopics() {
        return new DeletedTopicsClient(connection.unary());
    }

    @Override
    public CompletableFuture<List<RestorePoint>> listRestorePoints() {
        return new RestorePointCalls(connection.unary()).list();
    }

    @Override
    public CompletableFuture<List<String>> purgeDeletedRecords(String topic, boolean force) {
        return new RestorePointCalls(connection.unary()).purgeDeletedRecords(topic, force);
    }

    @Override
    public CompletableFuture<List<String>> listRemainingCopies(String topic) {
        return new RestorePointCalls(connection.unary()).listRemainingCopies(topic);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listTierOffsets(
            Set<TopicPartition> partitions, TierOffset offset) {
        return offsets.findAll(partitions, OffsetQuery.Kind.of(offset));
    }

    @Override
    public CompletableFuture<List<ProducerDescription>> listProducers(TopicPartition partition) {
        return replicas.producers(partition);
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> deleteUnsubscribedGroupOffsets(
            String group, Set<TopicPartition> partitions) {
        return groups.deleteOffsets(group, partitions, true);
    }

    @Override
    public CompletableFuture<Set<String>> removeGroupMembers(
            String group, Set<String> instanceIds) {
        return groups.removeMembers(group, instanceIds);
    }

    @Override
    public CompletableFuture<List<TransactionListing>> listTransactions(TransactionFilter filter) {
        return transactions.list(filter);
    }

    @Override
    public CompletableFuture<TransactionDescription> describeTransaction(String transactionalId) {
        return transactions.describe(transactionalId);
    }

    @Override
    public CompletableFuture<Void> abortTransaction(String transactionalId) {
        return transactions.abort(transactionalId);
    }

    @Override
    public CompletableFuture<Void> abortHangingTransaction(ProducerDescription producer) {
        return transactions.abortHanging(producer);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listStableOffsets(
            Set<TopicPartition> partitions) {
        return stableOffsets.find(partitions.stream().map(StartOffsets::latest).toList());
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listRecordEndOffsets(
            Set<TopicPartition> partitions) {
        return offsets.withoutTrailingMarkers().findAll(partitions, OffsetQuery.Kind.LATEST);
    }

    @Override
    public void close() {
        connection.loop().close();
    }
}
