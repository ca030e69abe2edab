package io.kq.broker.rpc.node;

import io.kq.broker.request.admin.ImageWaits;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.tiering.TierPeers;
import io.kq.internal.v1.ControllerServiceGrpc;
import io.kq.internal.v1.FetchProducerSnapshotRequest;
import io.kq.internal.v1.FetchProducerSnapshotResponse;
import io.kq.internal.v1.ReplicaId;
import io.kq.internal.v1.StorageServiceGrpc;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerSnapshotCodec;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.work.PendingWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The {@link TierPeers} over the node port. */
public record GrpcTierPeers(
        ControllerCalls controller, NodeChannels channels, ImageWaits waits, PendingWork pending)
        implements TierPeers {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public CompletableFuture<List<Optional<RejectedException>>> commit(CommitTiers commits) {
        return pending.attempt(
                this,
                controller.submit(
                        commits,
                        ControllerServiceGrpc.getCommitTiersMethod(),
                        TierCommitCodec.toProto(commits),
                        response ->
                                IsrCodec.resultsFromProto(
                                        response.getResultsList(), commits.commits().size()),
                        TIMEOUT));
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersAt(
            int leaderId, TopicIdPartition partition, long offset) {
        FetchProducerSnapshotRequest request =
                FetchProducerSnapshotRequest.newBuilder()
                        .setReplica(
                                ReplicaId.newBuilder()
                                        .setTopicId(UuidBytes.of(partition.topicId()))
                                        .setPartition(partition.partition()))
                        .setOffset(offset)
                        .build();
        return channels.toNode(leaderId)
                .map(channel ->
                        UnaryCall.ask(
                                channel,
                                StorageServiceGrpc.getFetchProducerSnapshotMethod(),
                                request,
                                TIMEOUT))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new RejectedException(
                                        ErrorCode.NO_LEADER,
                                        "the partition " + partition + " has no leader")))
                .thenApply(response -> snapshot(response, offset));
    }

    private static Optional<ProducerSnapshot> snapshot(
            FetchProducerSnapshotResponse response, long offset) {
        if (response.getSnapshot().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ProducerSnapshotCodec.decode(response.getSnapshot().toByteArray())
                        .filter(snapshot -> snapshot.offset() == offset)
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.INTERNAL,
                                        "the leader sent an invalid producer snapshot")));
    }

    @Override
    public CompletableFuture<Boolean> whenApplied(Predicate<MetadataImage> condition) {
        return waits.until(condition, TIMEOUT);
    }
}
