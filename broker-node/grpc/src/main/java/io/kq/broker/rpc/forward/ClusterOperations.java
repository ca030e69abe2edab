package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.ControllerRequest;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.DrainBroker;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.decision.MetadataOperation.UnregisterBroker;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.BalanceCodec;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.DrainBrokerRequest;
import io.kq.v1.ElectLeadersRequest;
import io.kq.v1.ElectionType;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.PartitionRef;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.ReplicaReassignment;
import io.kq.v1.ResumeBrokerRequest;
import io.kq.v1.UnregisterBrokerRequest;
import io.kq.v1.UpgradeMetadataRequest;
import io.kq.v1.UpgradeServiceGrpc;
import java.util.List;
import java.util.Optional;

/** How requests about leaders, replicas, brokers and the quorum are forwarded. */
final class ClusterOperations {

    static final List<OperationCodec<?, ?>> ALL =
            List.of(
                    elect(),
                    reassign(),
                    balance(),
                    drain(),
                    resume(),
                    unregister(),
                    describeQuorum(),
                    describeBalance(),
                    upgrade());

    private ClusterOperations() {}

    private static OperationCodec<?, ?> elect() {
        return OperationCodec.ofChange(
                ElectLeaders.class,
                PartitionServiceGrpc.getElectLeadersMethod(),
                (id, operation) ->
                        ElectLeadersRequest.newBuilder()
                                .setRequestId(id)
                                .setType(
                                        operation.unclean()
                                                ? ElectionType.ELECTION_TYPE_UNCLEAN
                                                : ElectionType.ELECTION_TYPE_PREFERRED)
                                .addAllPartitions(
                                        operation.partitions().stream()
                                                .map(ClusterOperations::ref)
                                                .toList())
                                .build(),
                (operation, response) ->
                        new Applied<>(
                                response.getResultsList().stream()
                                        .map(ClusterOperations::result)
                                        .toList(),
                                response.getVersion()));
    }

    private static ElectionResult result(io.kq.v1.ElectionResult result) {
        return new ElectionResult(
                new TopicPartition(
                        result.getPartition().getTopic(), result.getPartition().getPartition()),
                result.getElected(),
                result.getLeaderId(),
                result.hasUnclean() ? result.getUnclean().getLogEndOffset() : -1,
                result.getUnclean().getCompleteBrokerIdsList(),
                result.hasError()
                        ? Optional.of(RejectionCodec.fromProto(result.getError()))
                        : Optional.empty(),
                result.getUnclean().getRunningLogsList().stream()
                        .map(end ->
                                new ElectionResult.LogEnd(
                                        end.getBrokerId(), end.getLastEpoch(), end.getEndOffset()))
                        .toList());
    }

    private static OperationCodec<?, ?> reassign() {
        return OperationCodec.ofChange(
                AlterReplicas.class,
                PartitionServiceGrpc.getAlterReplicaAssignmentsMethod(),
                (id, operation) ->
                        AlterReplicaAssignmentsRequest.newBuilder()
                                .setRequestId(id)
                                .addAllReassignments(
                                        operation.reassignments().stream()
                                                .map(ClusterOperations::toProto)
                                                .toList())
                                .setValidateOnly(operation.validateOnly())
                                .setPlanned(operation.planned())
                                .build(),
                (operation, response) ->
                        new Applied<>(response.getChangedCount(), response.getVersion()));
    }

    private static ReplicaReassignment toProto(Reassignment reassignment) {
        return ReplicaReassignment.newBuilder()
                .setPartition(ref(reassignment.partition()))
                .addAllReplicaIds(reassignment.target().orElse(List.of()))
                .setCancel(reassignment.target().isEmpty())
                .build();
    }

    private static OperationCodec<?, ?> balance() {
        return OperationCodec.ofChange(
                BalanceOperation.Control.class,
                BalanceServiceGrpc.getAlterBalanceMethod(),
                (id, operation) -> BalanceCodec.toProto(operation.command(), id),
                (operation, response) ->
                        new Applied<>(response.getPartitionCount(), response.getVersion()));
    }

    private static PartitionRef ref(TopicPartition partition) {
        return PartitionRef.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .build();
    }

    private static OperationCodec<?, ?> drain() {
        return OperationCodec.ofChange(
                DrainBroker.class,
                ClusterServiceGrpc.getDrainBrokerMethod(),
                (id, operation) ->
                        DrainBrokerRequest.newBuilder()
                                .setRequestId(id)
                                .setBrokerId(operation.brokerId())
                                .setForce(operation.force())
                                .build(),
                (operation, response) ->
                        new Applied<>(response.getRemainingLeaderCount(), response.getVersion()));
    }

    private static OperationCodec<?, ?> resume() {
        return OperationCodec.ofChange(
                ResumeBroker.class,
                ClusterServiceGrpc.getResumeBrokerMethod(),
                (id, operation) ->
                        ResumeBrokerRequest.newBuilder()
                                .setRequestId(id)
                                .setBrokerId(operation.brokerId())
                                .build(),
                (operation, response) ->
                        new Applied<>(operation.brokerId(), response.getVersion()));
    }

    private static OperationCodec<?, ?> unregister() {
        return OperationCodec.ofChange(
                UnregisterBroker.class,
                ClusterServiceGrpc.getUnregisterBrokerMethod(),
                (id, operation) ->
                        UnregisterBrokerRequest.newBuilder()
                                .setRequestId(id)
                                .setBrokerId(operation.brokerId())
                                .build(),
                (operation, response) ->
                        new Applied<>(operation.brokerId(), response.getVersion()));
    }

    private static OperationCodec<?, ?> describeQuorum() {
        return OperationCodec.of(
                ControllerRequest.DescribeQuorum.class,
                ClusterServiceGrpc.getDescribeQuorumMethod(),
                request -> DescribeQuorumRequest.getDefaultInstance(),
                response -> QuorumCodec.fromProto(response.getQuorum()));
    }

    private static OperationCodec<?, ?> describeBalance() {
        return OperationCodec.of(
                ControllerRequest.DescribeBalance.class,
                BalanceServiceGrpc.getGetBalanceMethod(),
                request -> GetBalanceRequest.newBuilder().setMaxMoves(request.movesMax()).build(),
                BalanceCodec::fromProto);
    }

    private static OperationCodec<?, ?> upgrade() {
        return OperationCodec.of(
                ControllerRequest.Upgrade.class,
                UpgradeServiceGrpc.getUpgradeMetadataMethod(),
                request ->
                        UpgradeMetadataRequest.newBuilder()
                                .setValidateOnly(request.validateOnly())
                                .build(),
                QuorumCodec::fromProto);
    }
}
