package io.kq.client.rpc;

import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.MetadataUpgrade;
import io.kq.client.admin.NewPartitions;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.VoterChange;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.rpc.BalanceCodec;
import io.kq.runtime.RandomSource;
import io.kq.v1.AddVoterRequest;
import io.kq.v1.AlterBalanceResponse;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.AlterConfigsResponse;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.AlterReplicaAssignmentsResponse;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.DrainBrokerRequest;
import io.kq.v1.DrainBrokerResponse;
import io.kq.v1.ExportMetadataRequest;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.ListConfigChange;
import io.kq.v1.ListOperation;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.ListReassignmentsResponse;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.PlanReassignmentsRequest;
import io.kq.v1.RemoveVoterRequest;
import io.kq.v1.ReplaceVoterRequest;
import io.kq.v1.ResumeBrokerRequest;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.UnregisterBrokerRequest;
import io.kq.v1.UpgradeMetadataRequest;
import io.kq.v1.UpgradeServiceGrpc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * What operators ask beyond topics: partitions, configs, leaders, replicas, brokers. Any thread;
 * futures complete on the loop.
 */
public final class OperatorCalls {

    private final UnaryCalls calls;
    private final RandomSource random;

    public OperatorCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    private String newRequestId() {
        return random.nextUuid().toString();
    }

    public CompletableFuture<TopicDescription> createPartitions(NewPartitions partitions) {
        String requestId = newRequestId();
        return calls.call(
                        TopicServiceGrpc.getCreatePartitionsMethod(),
                        OperatorMapping.toProto(partitions, requestId),
                        requestId)
                .thenApply(response -> AdminMapping.topic(response.getTopic()));
    }

    public CompletableFuture<List<ConfigDescription>> describeConfigs(ConfigResource resource) {
        return calls.call(
                        ConfigServiceGrpc.getDescribeConfigsMethod(),
                        DescribeConfigsRequest.newBuilder()
                                .setResource(OperatorMapping.toProto(resource))
                                .build())
                .thenApply(response ->
                        response.getEntriesList().stream().map(OperatorMapping::config).toList());
    }

    /** What {@code KqAdmin.alterConfigs} says. */
    public CompletableFuture<List<String>> alterConfigs(
            ConfigResource resource, Map<String, Optional<String>> changes, boolean validateOnly) {
        String requestId = newRequestId();
        return calls.call(
                        ConfigServiceGrpc.getAlterConfigsMethod(),
                        OperatorMapping.toProto(resource, changes, requestId).toBuilder()
                                .setValidateOnly(validateOnly)
                                .build(),
                        requestId)
                .thenApply(response -> List.copyOf(response.getWarningsList()));
    }

    /** See {@code KqAdmin.appendToConfig}. */
    public CompletableFuture<List<String>> appendToConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return alterList(
                resource, name, ListOperation.LIST_OPERATION_APPEND, elements, validateOnly);
    }

    /** See {@code KqAdmin.subtractFromConfig}. */
    public CompletableFuture<List<String>> subtractFromConfig(
            ConfigResource resource, String name, List<String> elements, boolean validateOnly) {
        return alterList(
                resource, name, ListOperation.LIST_OPERATION_SUBTRACT, elements, validateOnly);
    }

    private CompletableFuture<List<String>> alterList(
            ConfigResource resource,
            String name,
            ListOperation operation,
            List<String> elements,
            boolean validateOnly) {
        String requestId = newRequestId();
        AlterConfigsRequest request =
                OperatorMapping.toProto(resource, Map.of(), requestId).toBuilder()
                        .addListChanges(
                                ListConfigChange.newBuilder()
                                        .setName(name)
                                        .setOperation(operation)
                                        .addAllElements(elements))
                        .setValidateOnly(validateOnly)
                        .build();
        return calls.call(ConfigServiceGrpc.getAlterConfigsMethod(), request, requestId)
                .thenApply(OperatorCalls::listWarnings);
    }

    private static List<String> listWarnings(AlterConfigsResponse response) {
        if (response.getListChangeCount() == 0) {
            throw new RejectedException(
                    ErrorCode.UNSUPPORTED,
                    "The node is too old to append to or subtract from a config; nothing was"
                            + " changed.");
        }
        return List.copyOf(response.getWarningsList());
    }

    /** What {@code KqAdmin.electLeaders} says. */
    public CompletableFuture<List<ElectionOutcome>> electLeaders(
            boolean unclean, List<TopicPartition> partitions) {
        String requestId = newRequestId();
        return calls.call(
                        PartitionServiceGrpc.getElectLeadersMethod(),
                        OperatorMapping.toProto(unclean, partitions, requestId),
                        requestId)
                .thenApply(response ->
                        response.getResultsList().stream().map(OperatorMapping::outcome).toList());
    }

    /** What {@code KqAdmin.alterReplicas} says. */
    public CompletableFuture<Integer> alterReplicas(
            Map<TopicPartition, Optional<List<Integer>>> targets,
            boolean validateOnly,
            boolean planned) {
        String requestId = newRequestId();
        AlterReplicaAssignmentsRequest.Builder request =
                AlterReplicaAssignmentsRequest.newBuilder()
                        .setRequestId(requestId)
                        .setValidateOnly(validateOnly)
                        .setPlanned(planned);
        targets.forEach((partition, target) ->
                request.addReassignments(OperatorMapping.toProto(partition, target)));
        return calls.call(
                        PartitionServiceGrpc.getAlterReplicaAssignmentsMethod(),
                        request.build(),
                        requestId)
                .thenApply(AlterReplicaAssignmentsResponse::getChangedCount);
    }

    public CompletableFuture<BalanceStatus> describeBalance(int maxMoves) {
        return calls.callNewer(
                        BalanceServiceGrpc.getGetBalanceMethod(),
                        GetBalanceRequest.newBuilder().setMaxMoves(maxMoves).build())
                .thenApply(BalanceCodec::fromProto);
    }

    public CompletableFuture<Integer> alterBalance(BalanceCommand command) {
        return calls.callNewer(
                        BalanceServiceGrpc.getAlterBalanceMethod(),
                        BalanceCodec.toProto(command, newRequestId()))
                .thenApply(AlterBalanceResponse::getPartitionCount);
    }

    public CompletableFuture<List<ReassignmentDescription>> listReassignments() {
        return Pages.all(
                token ->
                        calls.call(
                                PartitionServiceGrpc.getListReassignmentsMethod(),
                                ListReassignmentsRequest.newBuilder()
                                        .setPageSize(Pages.SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListReassignmentsResponse::getNextPageToken,
                page -> page.getReassignmentsList().stream().map(OperatorMapping::reassignment));
    }

    public CompletableFuture<SortedMap<TopicPartition, List<Integer>>> planReassignments(
            PlacementWish wish) {
        PlanReassignmentsRequest request =
                PlanReassignmentsRequest.newBuilder()
                        .addAllTopics(wish.topics())
                        .addAllBrokerIds(wish.allowed())
                        .addAllExcludedBrokerIds(wish.excluded())
                        .setSpread(wish.spread())
                        .setReplicationFactor(wish.replicationFactor())
                        .build();
        return calls.callLarge(
                        PartitionServiceGrpc.getPlanReassignmentsMethod(),
                        request,
                        "The reassignment plan",
                        "plan some topics at a time")
                .thenApply(response -> OperatorMapping.plan(response.getReassignmentsList()));
    }

    /** Found out by who leads: the others do not hear each other. */
    public CompletableFuture<ClusterDescription.Quorum> describeQuorum() {
        return calls.call(
                        ClusterServiceGrpc.getDescribeQuorumMethod(),
                        DescribeQuorumRequest.getDefaultInstance())
                .thenApply(response -> AdminMapping.quorum(response.getQuorum()));
    }

    /** What {@code KqAdmin.addVoter} says; no request id: a change that was made is found made. */
    public CompletableFuture<VoterChange> addVoter(int nodeId) {
        return calls.call(
                        ClusterServiceGrpc.getAddVoterMethod(),
                        AddVoterRequest.newBuilder().setNodeId(nodeId).build())
                .thenApply(response -> AdminMapping.voterChange(response.getChange()));
    }

    /** The same for {@code KqAdmin.removeVoter}. */
    public CompletableFuture<VoterChange> removeVoter(int nodeId) {
        return calls.call(
                        ClusterServiceGrpc.getRemoveVoterMethod(),
                        RemoveVoterRequest.newBuilder().setNodeId(nodeId).build())
                .thenApply(response -> AdminMapping.voterChange(response.getChange()));
    }

    /** The same for {@code KqAdmin.replaceVoter}. */
    public CompletableFuture<VoterChange> replaceVoter(int nodeId) {
        return calls.call(
                        ClusterServiceGrpc.getReplaceVoterMethod(),
                        ReplaceVoterRequest.newBuilder().setNodeId(nodeId).build())
                .thenApply(response -> AdminMapping.voterChange(response.getChange()));
    }

    /** What {@code KqAdmin.upgradeMetadata} says; no request id either. */
    public CompletableFuture<MetadataUpgrade> upgradeMetadata(boolean validateOnly) {
        return calls.call(
                        UpgradeServiceGrpc.getUpgradeMetadataMethod(),
                        UpgradeMetadataRequest.newBuilder().setValidateOnly(validateOnly).build())
                .thenApply(OperatorMapping::upgrade);
    }

    /** What {@code KqAdmin.exportMetadata} says. */
    public CompletableFuture<ClusterBackup> exportMetadata() {
        return calls.callLarge(
                        ClusterServiceGrpc.getExportMetadataMethod(),
                        ExportMetadataRequest.newBuilder()
                                .setIncludeCredentials(true)
                                .setReadableLevel(BackupText.READABLE_LEVEL)
                                .build(),
                        "The metadata backup",
                        "stop a voter and run kq server backup on it")
                .thenApply(response -> BackupText.parse(response.getBackup()));
    }

    public CompletableFuture<Integer> drainBroker(int brokerId, boolean force) {
        String requestId = newRequestId();
        return calls.call(
                        ClusterServiceGrpc.getDrainBrokerMethod(),
                        DrainBrokerRequest.newBuilder()
                                .setRequestId(requestId)
                                .setBrokerId(brokerId)
                                .setForce(force)
                                .build(),
                        requestId)
                .thenApply(DrainBrokerResponse::getRemainingLeaderCount);
    }

    public CompletableFuture<Void> resumeBroker(int brokerId) {
        String requestId = newRequestId();
        return calls.call(
                        ClusterServiceGrpc.getResumeBrokerMethod(),
                        ResumeBrokerRequest.newBuilder()
                                .setRequestId(requestId)
                                .setBrokerId(brokerId)
                                .build(),
                        requestId)
                .thenApply(response -> null);
    }

    public CompletableFuture<Void> unregisterBroker(int brokerId) {
        String requestId = newRequestId();
        return calls.call(
                        ClusterServiceGrpc.getUnregisterBrokerMethod(),
                        UnregisterBrokerRequest.newBuilder()
                                .setRequestId(requestId)
                                .setBrokerId(brokerId)
                                .build(),
                        requestId)
                .thenApply(response -> null);
    }
}
