package io.kq.broker.rpc.forward;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.RemoteBrokers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.AwaitMetadataRequest;
import io.kq.internal.v1.AwaitMetadataResponse;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.FlushTopicRequest;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.PropagationServiceGrpc;
import io.kq.internal.v1.UploadServiceGrpc;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.DescribeConfigsRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Asks brokers over their node ports. Any thread; never blocks. */
public final class GrpcRemoteBrokers implements RemoteBrokers {

    private final Forwarder forwarder;
    private final NodeChannels channels;

    public GrpcRemoteBrokers(Forwarder forwarder, NodeChannels channels) {
        this.forwarder = forwarder;
        this.channels = channels;
    }

    @Override
    public CompletableFuture<List<ConfigEntry>> describeConfigs(
            int brokerId, Duration timeout, RequestContext origin) {
        DescribeConfigsRequest request =
                DescribeConfigsRequest.newBuilder()
                        .setResource(ConfigCodec.broker(brokerId))
                        .build();
        return forwarder
                .send(
                        brokerId,
                        ConfigServiceGrpc.getDescribeConfigsMethod(),
                        request,
                        timeout,
                        origin)
                .orElseGet(() -> failedFuture(unreachable(brokerId)))
                .thenApply(response ->
                        response.getEntriesList().stream().map(ConfigCodec::fromProto).toList());
    }

    @Override
    public CompletableFuture<UpgradeMetadata.Reader> identify(int brokerId, Duration timeout) {
        return ask(
                        brokerId,
                        BirthServiceGrpc.getIdentifyMethod(),
                        IdentifyRequest.getDefaultInstance(),
                        timeout)
                .thenApply(response ->
                        new UpgradeMetadata.Reader(
                                UuidBytes.parse(response.getIncarnationId(), "incarnation_id"),
                                Math.max(
                                        FeatureLevel.METADATA_FIRST,
                                        response.getMetadataVersionMax())));
    }

    @Override
    public CompletableFuture<Boolean> awaitMetadata(
            int brokerId, long version, List<String> topics, Duration timeout) {
        AwaitMetadataRequest request =
                AwaitMetadataRequest.newBuilder().setVersion(version).addAllTopics(topics).build();
        return ask(brokerId, PropagationServiceGrpc.getAwaitMetadataMethod(), request, timeout)
                .thenApply(AwaitMetadataResponse::getApplied);
    }

    @Override
    public CompletableFuture<?> flushTopic(int brokerId, UUID topicId, Duration timeout) {
        FlushTopicRequest request =
                FlushTopicRequest.newBuilder().setTopicId(UuidBytes.of(topicId)).build();
        return ask(brokerId, UploadServiceGrpc.getFlushTopicMethod(), request, timeout);
    }

    private <Q, A> CompletableFuture<A> ask(
            int brokerId, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        return channels.toNode(brokerId)
                .map(channel -> UnaryCall.ask(channel, method, request, timeout))
                .orElseGet(() -> failedFuture(unreachable(brokerId)));
    }

    private static RejectedException unreachable(int brokerId) {
        return new RejectedException(
                ErrorCode.UNREACHABLE, "broker " + brokerId + " is unreachable");
    }
}
