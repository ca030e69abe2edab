package io.kq.cli.fake;

import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.AclsCreated;
import io.kq.client.admin.ClientList;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.DirectoryState;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.DeletionOutcome;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.MetadataUpgrade;
import io.kq.client.admin.NewPartitions;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.NodeAnswer;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ProbeStep;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.TopicCreated;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicPage;
import io.kq.client.admin.TrafficCounts;
import io.kq.client.admin.VoterChange;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The admin client of a {@link FakeCluster}. */
final class FakeAdmin implements KqAdmin {

    private final FakeCluster cluster;

    FakeAdmin(FakeCluster cluster) {
        this.cluster = cluster;
    }

    private <T> CompletableFuture<T> answer(Supplier<T> call) {
        try {
            cluster.failIfDown();
            return CompletableFuture.completedFuture(call.get());
        } catch (RejectedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<TopicCreated> createTopic(NewTopic topic) {
        return answer(() -> create(topic));
    }

    private TopicCreated create(NewTopic topic) {
        if (cluster.topicNames().contains(topic.name())) {
            if (topic.ifNotExists()) {
                return new TopicCreated(cluster.topic(topic.name()), false, List.of());
            }
            throw new RejectedException(
                    ErrorCode.TOPIC_ALREADY_EXISTS, "topic " + topic.name() + " exists");
        }
        int replicationFactor = Math.max(1, topic.replicationFactor());
        int brokers = cluster.brokers().size();
        if (replicationFactor > brokers) {
            throw new RejectedException(
                    ErrorCode.INSUFFICIENT_BROKERS,
                    "Unable to replicate the partition "
                            + replicationFactor
                            + " time(s): only "
                            + brokers
                            + " broker(s) are registered.");
        }
        TopicDescription created =
                cluster.addTopic(
                        topic.name(),
                        Math.max(1, topic.partitionCount()),
                        replicationFactor,
                        topic.configs());
        return new TopicCreated(created, true, List.of());
    }

    @Override
    public CompletableFuture<Void> deleteTopic(String name) {
        return answer(() -> {
            cluster.topic(name);
            cluster.removeTopic(name);
            return null;
        });
    }

    @Override
    public CompletableFuture<List<TopicDescription>> listTopics() {
        return answer(cluster::topics);
    }

    @Override
    public CompletableFuture<TopicDescription> describeTopic(String name) {
        return answer(() -> cluster.topic(name));
    }

    @Override
    public CompletableFuture<Map<String, CreationOutcome>> createTopics(
            Collection<NewTopic> topics) {
        throw new UnsupportedOperationException("no command creates many");
    }

    @Override
    public CompletableFuture<Map<String, TopicDescription>> describeTopics(
            Collection<String> names) {
        return answer(() ->
                cluster.topics().stream()
                        .filter(topic -> names.contains(topic.name()))
                        .collect(Collectors.toMap(TopicDescription::name, Function.identity())));
    }

    @Override
    public CompletableFuture<ClusterDescription> describeCluster() {
        return answer(() ->
                new ClusterDescription(
                        FakeCluster.CLUSTER_ID,
                        0,
                        12,
                        cluster.brokers(),
                        cluster.quorum(),
                        cluster.topicNames().size()));
    }

    @Override
    public CompletableFuture<ClusterDescription.Health> health() {
        return answer(() -> {
            List<String> problems = new ArrayList<>();
            if (cluster.quorum().leader() < 0) {
                problems.add("No active controller is known: nothing can be changed.");
            }
            for (BrokerDescription broker : cluster.brokers()) {
                if (!broker.up()) {
                    problems.add("Broker " + broker.id() + " is down.");
                }
                broker.directories().stream()
                        .filter(directory -> directory.state() == DirectoryState.FULL)
                        .forEach(full ->
                                problems.add(
                                        "Data directory %s of broker %s is full: it takes no writes."
                                                .formatted(full.path(), broker.id())));
            }
            boolean allUp = cluster.brokers().stream().allMatch(BrokerDescription::up);
            return new ClusterDescription.Health(
                    problems.isEmpty(), problems, 30, 0, allUp ? 0 : 10, 0);
        });
    }

    /** Like a node of an older version, unless the test gave a report. */
    @Override
    public CompletableFuture<HealthReport> healthReport() {
        return cluster.operator()
                .healthReport()
                .map(report -> answer(() -> report))
                .orElseGet(KqAdmin.super::healthReport);
    }

    @Override
    public CompletableFuture<NodeAnswer> askNode() {
        return answer(
                () -> new NodeAnswer(0, FakeCluster.CLUSTER_ID, cluster.quorum().leader(), 12, 0));
    }

    @Override
    public CompletableFuture<List<TrafficCounts>> traffic() {
        return answer(cluster::nextTraffic);
    }

    @Override
    public CompletableFuture<ClientList> listClients(ClientList.Filter filter) {
        long now = FakeCluster.NOW_MILLIS;
        ClientList.Client client =
                new ClientList.Client(
                        "User:alice",
                        "10.0.0.7",
                        "shop\u001b[2J\n",
                        "kafka",
                        "librdkafka",
                        "1.9.2",
                        List.of(0, 1),
                        2,
                        2048,
                        100,
                        now - 5000,
                        List.of(filter.topic()),
                        List.of(),
                        false);
        return answer(() -> new ClientList(List.of(client), true, List.of(2), now));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> listOffsets(
            Map<TopicPartition, Position> positions) {
        return answer(() -> {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            positions.forEach(
                    (partition, position) -> offsets.put(partition, offset(partition, position)));
            return offsets;
        });
    }

    private long offset(TopicPartition partition, Position position) {
        if (cluster.topic(partition.topic()).partitions().get(partition.partition()).leader() < 0) {
            throw new AssertionError("would wait for the whole time of a request");
        }
        var log = cluster.log(partition.topic(), partition.partition());
        return switch (position.kind()) {
            case EARLIEST -> cluster.operator().logStart(partition);
            case LATEST -> log.size();
            case OFFSET -> position.value();
            case TIMESTAMP ->
                    log.stream()
                            .filter(r -> r.timestampMillis() >= position.value())
                            .mapToLong(r -> r.offset())
                            .findFirst()
                            .orElse(-1);
        };
    }

    @Override
    public CompletableFuture<Map<TopicPartition, DeletionOutcome>> deleteRecords(
            Map<TopicPartition, Long> beforeOffsets) {
        return answer(() -> {
            Map<TopicPartition, DeletionOutcome> outcomes = new HashMap<>();
            beforeOffsets.forEach((partition, offset) ->
                    outcomes.put(partition, cluster.operator().deleteBefore(partition, offset)));
            return outcomes;
        });
    }

    @Override
    public CompletableFuture<TopicDescription> createPartitions(NewPartitions partitions) {
        return answer(() -> cluster.operator().createPartitions(partitions));
    }

    @Override
    public CompletableFuture<List<ConfigDescription>> describeConfigs(ConfigResource resource) {
        return answer(() -> cluster.operator().describeConfigs(resource));
    }

    @Override
    public CompletableFuture<List<String>> alterConfigs(
            ConfigResource resource, Map<String, Optional<String>> changes, boolean validateOnly) {
        return answer(() -> cluster.operator().alterConfigs(resource, changes, validateOnly));
    }

    @Override
    public CompletableFuture<List<ElectionOutcome>> electLeaders(
            boolean unclean, List<TopicPartition> partitions) {
        return answer(() -> cluster.operator().electLeaders(unclean, partitions));
    }

    @Override
    public CompletableFuture<Integer> alterReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        return answer(() -> cluster.operator().alterReplicas(targets, validateOnly));
    }

    @Override
    public CompletableFuture<List<ReassignmentDescription>> listReassignments() {
        return answer(() -> cluster.operator().listReassignments());
    }

    @Override
    public CompletableFuture<SortedMap<TopicPartition, List<Integer>>> planReassignments(
            PlacementWish wish) {
        return answer(() -> cluster.operator().planReassignments(wish));
    }

    @Override
    public CompletableFuture<BalanceStatus> describeBalance(int maxMoves) {
        return answer(() -> cluster.operator().balancer().describe());
    }

    @Override
    public CompletableFuture<Integer> alterBalance(BalanceCommand command) {
        return answer(() -> cluster.operator().balancer().alter(command));
    }

    @Override
    public CompletableFuture<ClusterBackup> exportMetadata() {
        return answer(() ->
                new ClusterBackup(
                        FakeCluster.CLUSTER_ID,
                        1,
                        ClusterBackup.Rules.NONE,
                        cluster.topics().stream().map(FakeAdmin::backedUp).toList(),
                        List.of()));
    }

    private static ClusterBackup.Topic backedUp(TopicDescription topic) {
        return new ClusterBackup.Topic(
                topic.name(),
                topic.topicId(),
                topic.partitions().stream()
                        .map(each -> new ClusterBackup.Partition(each.replicas(), 1))
                        .toList(),
                topic.configs(),
                topic.internal(),
                topic.createdAtMillis());
    }

    @Override
    public CompletableFuture<Integer> drainBroker(int brokerId, boolean force) {
        return answer(() -> cluster.operator().drain(brokerId, force));
    }

    @Override
    public CompletableFuture<Void> resumeBroker(int brokerId) {
        return answer(() -> {
            cluster.operator().resume(brokerId);
            return null;
        });
    }

    @Override
    public CompletableFuture<ClusterDescription.Quorum> describeQuorum() {
        return answer(cluster::quorum);
    }

    @Override
    public CompletableFuture<VoterChange> addVoter(int nodeId) {
        return answer(() -> vote(nodeId, true, "is a voter"));
    }

    @Override
    public CompletableFuture<VoterChange> removeVoter(int nodeId) {
        return answer(() -> vote(nodeId, false, "is no voter"));
    }

    @Override
    public CompletableFuture<VoterChange> replaceVoter(int nodeId) {
        return answer(() -> vote(nodeId, true, "votes"));
    }

    private VoterChange vote(int id, boolean votes, String found) {
        boolean changed = cluster.vote(id, votes);
        return new VoterChange(changed, "node " + id + " " + found, cluster.quorum());
    }

    @Override
    public CompletableFuture<MetadataUpgrade> upgradeMetadata(boolean validateOnly) {
        return answer(() -> cluster.upgradeMetadata(validateOnly));
    }

    @Override
    public CompletableFuture<List<GroupListing>> listGroups() {
        return answer(() -> cluster.groups().list());
    }

    @Override
    public CompletableFuture<GroupDescription> describeGroup(String group) {
        return answer(() -> cluster.groups().describe(group));
    }

    @Override
    public CompletableFuture<Void> deleteGroup(String group) {
        return answer(() -> {
            cluster.groups().delete(group);
            return null;
        });
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> deleteGroupOffsets(
            String group, Set<TopicPartition> partitions) {
        return answer(() -> cluster.groups().deleteOffsets(group, partitions));
    }

    @Override
    public CompletableFuture<Void> setGroupOffsets(
            String group, Map<TopicPartition, GroupOffset> offsets, boolean validateOnly) {
        return answer(() -> {
            cluster.groups().set(group, offsets, validateOnly);
            return null;
        });
    }

    @Override
    public CompletableFuture<AclsCreated> createAcls(
            Collection<AclBinding> bindings, boolean validateOnly) {
        return answer(() -> cluster.operator().createAcls(bindings, validateOnly));
    }

    @Override
    public CompletableFuture<List<AclBinding>> deleteAcls(
            Collection<AclFilter> filters, boolean validateOnly) {
        return answer(() -> cluster.operator().deleteAcls(filters, validateOnly));
    }

    @Override
    public CompletableFuture<Void> alterQuotas(
            QuotaEntity entity, Map<String, Optional<Long>> changes, boolean validateOnly) {
        throw new UnsupportedOperationException("commands use alterQuotaValues");
    }

    @Override
    public CompletableFuture<Void> alterQuotaValues(
            QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly) {
        return answer(() -> {
            cluster.operator().quotas().alter(entity, changes, validateOnly);
            return null;
        });
    }

    @Override
    public CompletableFuture<List<Quota>> listQuotas() {
        return answer(() -> cluster.operator().quotas().list());
    }

    @Override
    public CompletableFuture<Void> alterScramCredentials(
            String user,
            Collection<ScramCredential> set,
            Collection<ScramMechanism> deleted,
            boolean validateOnly) {
        return answer(() -> {
            if (!validateOnly) {
                cluster.operator().users().alter(user, set, deleted);
            }
            return null;
        });
    }

    @Override
    public CompletableFuture<List<ScramCredentialInfo>> listScramCredentials() {
        return answer(() -> cluster.operator().users().list());
    }

    @Override
    public CompletableFuture<List<AclBinding>> listAcls(Collection<AclFilter> filters) {
        return answer(() -> cluster.operator().listAcls(filters));
    }

    @Override
    public CompletableFuture<Void> unregisterBroker(int brokerId) {
        return answer(() -> {
            cluster.operator().unregister(brokerId);
            return null;
        });
    }

    @Override
    public void close() {}

    /** Pages of two topics, so that every command's test follows page tokens. */
    @Override
    public CompletableFuture<TopicPage> listTopicPage(String pageToken) {
        int from = pageToken.isEmpty() ? 0 : Integer.parseInt(pageToken);
        return listTopics()
                .thenApply(all -> {
                    int to = Math.min(all.size(), from + 2);
                    return new TopicPage(
                            all.subList(from, to), to < all.size() ? Integer.toString(to) : "");
                });
    }

    @Override
    public CompletableFuture<Integer> defaultMinInsyncReplicas() {
        return CompletableFuture.completedFuture(cluster.defaultMinIsr);
    }

    @Override
    public CompletableFuture<List<ProbeStep>> probeCluster() {
        return answer(cluster.operator()::probeSteps);
    }
}
