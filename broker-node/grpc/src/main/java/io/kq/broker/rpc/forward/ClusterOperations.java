package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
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
import io.kq.v1.AlterBalanceRequest;
import io.kq.v1.AlterBalanceResponse;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.AlterReplicaAssignmentsResponse;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.DrainBrokerRequest;
import io.kq.v1.DrainBrokerResponse;
import io.kq.v1.ElectLeadersRequest;
import io.kq.v1.ElectLeadersResponse;
import io.kq.v1.ElectionType;
import io.kq.v1.PartitionRef;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.ReplicaReassignment;
import io.kq.v1.ResumeBrokerRequest;
import io.kq.v1.ResumeBrokerResponse;
import io.kq.v1.UnregisterBrokerRequest;
import io.kq.v1.UnregisterBrokerResponse;
import java.util.List;
import java.util.Optional;

/** How elections, reassignments and changes of a broker's state are forwarded. */
final class ClusterOperations {

    static final List<OperationCodec<?, ?, ?, ?>> ALL =
            List.of(elect(), reassign(), balance(), drain(), resume(), unregister());

    private ClusterOperations() {}

    private static OperationCodec<
                    ElectLeaders, List<ElectionResult>, ElectLeadersRequest, ElectLeadersResponse>
            elect() {
        return new OperationCodec<>(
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
                        .map(
                                end ->
                                        new ElectionResult.LogEnd(
                                                end.getBrokerId(),
                                                end.getLastEpoch(),
                                                end.getEndOffset()))
                        .toList());
    }

    private static OperationCodec<
                    AlterReplicas,
                    Integer,
                    AlterReplicaAssignmentsRequest,
                    AlterReplicaAssignmentsResponse>
            reassign() {
        return new OperationCodec<>(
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

    private static OperationCodec<
                    BalanceOperation.Control, Integer, AlterBalanceRequest, AlterBalanceResponse>
            balance() {
        return new OperationCodec<>(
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

    private static OperationCodec<DrainBroker, Integer, DrainBrokerRequest, DrainBrokerResponse>
            drain() {
        return new OperationCodec<>(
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

    private static OperationCodec<ResumeBroker, Integer, ResumeBrokerRequest, ResumeBrokerResponse>
            resume() {
        return new OperationCodec<>(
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

    private static OperationCodec<
                    UnregisterBroker, Integer, UnregisterBrokerRequest, UnregisterBrokerResponse>
            unregister() {
        return new OperationCodec<>(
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
}
