package io.kq.broker.rpc.node;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.DiskUse;
import io.kq.broker.rpc.DiskUseCodec;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.AdvanceLogStartsRequest;
import io.kq.internal.v1.AdvanceLogStartsResponse;
import io.kq.internal.v1.DescribeReplicasRequest;
import io.kq.internal.v1.DescribeReplicasResponse;
import io.kq.internal.v1.DescribeStorageRequest;
import io.kq.internal.v1.DescribeStorageResponse;
import io.kq.internal.v1.FetchProducerSnapshotRequest;
import io.kq.internal.v1.FetchProducerSnapshotResponse;
import io.kq.internal.v1.LogStartAdvance;
import io.kq.internal.v1.ReplicaId;
import io.kq.internal.v1.StorageServiceGrpc.StorageServiceImplBase;
import io.kq.log.producer.ProducerSnapshotCodec;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.function.LongSupplier;

/** What is on this node's disks. */
public final class StorageService extends StorageServiceImplBase {

    private final DiskUse disks;
    private final PartitionRegistry partitions;
    private final LongSupplier brokerEpoch;

    /** Answers for the incarnation that is registered with {@code brokerEpoch}. */
    public StorageService(DiskUse disks, PartitionRegistry partitions, LongSupplier brokerEpoch) {
        this.disks = disks;
        this.partitions = partitions;
        this.brokerEpoch = brokerEpoch;
    }

    @Override
    public void describeStorage(
            DescribeStorageRequest request, StreamObserver<DescribeStorageResponse> observer) {
        Answers.one(observer, DiskUseCodec.toProto(disks.directories()));
    }

    /**
     * Where logs end: for an election among replicas that may all have lost something, so only the
     * incarnation that is asked for may answer.
     */
    @Override
    public void describeReplicas(
            DescribeReplicasRequest request, StreamObserver<DescribeReplicasResponse> observer) {
        requireIncarnation(request.getBrokerEpoch());
        List<TopicIdPartition> replicas =
                request.getReplicasList().stream().map(StorageService::parse).toList();
        Answers.unary(
                observer,
                () -> partitions.reports(replicas),
                reports ->
                        DescribeReplicasResponse.newBuilder()
                                .addAllEnds(
                                        reports.stream().map(ReplicaReportCodec::toProto).toList())
                                .build());
    }

    @Override
    public void advanceLogStarts(
            AdvanceLogStartsRequest request, StreamObserver<AdvanceLogStartsResponse> observer) {
        requireIncarnation(request.getBrokerEpoch());
        for (LogStartAdvance advance : request.getAdvancesList()) {
            partitions.adoptLogStart(
                    parse(advance.getReplica()),
                    advance.getLeaderEpoch(),
                    advance.getLogStartOffset());
        }
        Answers.one(observer, AdvanceLogStartsResponse.getDefaultInstance());
    }

    @Override
    public void fetchProducerSnapshot(
            FetchProducerSnapshotRequest request,
            StreamObserver<FetchProducerSnapshotResponse> observer) {
        Answers.unary(
                observer,
                () -> partitions.producersAt(parse(request.getReplica()), request.getOffset()),
                found ->
                        FetchProducerSnapshotResponse.newBuilder()
                                .setSnapshot(
                                        found.map(ProducerSnapshotCodec::encode)
                                                .map(ByteString::copyFrom)
                                                .orElse(ByteString.EMPTY))
                                .build());
    }

    private void requireIncarnation(long asked) {
        if (asked != brokerEpoch.getAsLong()) {
            throw new RejectedException(
                    ErrorCode.FENCED_BROKER_EPOCH,
                    "this node is registered with broker epoch " + brokerEpoch.getAsLong());
        }
    }

    private static TopicIdPartition parse(ReplicaId replica) {
        return new TopicIdPartition(
                UuidBytes.parse(replica.getTopicId(), "topic_id"), replica.getPartition());
    }
}
