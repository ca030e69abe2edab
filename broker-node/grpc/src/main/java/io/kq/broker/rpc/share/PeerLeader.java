package io.kq.broker.rpc.share;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.rpc.NodeChannels;
import io.kq.internal.v1.AcquireRecordsRequest;
import io.kq.internal.v1.AcquireRecordsResponse;
import io.kq.internal.v1.AwaitRecordsRequest;
import io.kq.internal.v1.AwaitRecordsResponse;
import io.kq.internal.v1.ReleaseRecordsRequest;
import io.kq.internal.v1.ShareLeaderServiceGrpc;
import io.kq.internal.v1.WantedPartitions;
import io.kq.internal.v1.WantedRecords;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.ReceiveResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Another node as a leader. */
record PeerLeader(NodeChannels channels, int nodeId) implements ShareLeader {

    /** How long a call may take beyond its wait. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    @Override
    public CompletableFuture<ReceiveResponse> acquire(Wanted wanted, int recordsMax, int bytesMax) {
        return ask(
                ShareLeaderServiceGrpc.getAcquireRecordsMethod(),
                AcquireRecordsRequest.newBuilder()
                        .setWanted(toProto(wanted))
                        .setMaxRecords(recordsMax)
                        .setMaxBytes(bytesMax)
                        .build(),
                wanted.waitMax(),
                AcquireRecordsResponse::getReceived);
    }

    @Override
    public CompletableFuture<Boolean> await(Wanted wanted) {
        return ask(
                ShareLeaderServiceGrpc.getAwaitRecordsMethod(),
                AwaitRecordsRequest.newBuilder().setWanted(toProto(wanted)).build(),
                wanted.waitMax(),
                AwaitRecordsResponse::getAvailable);
    }

    @Override
    public CompletableFuture<?> release(Member member) {
        return ask(
                ShareLeaderServiceGrpc.getReleaseRecordsMethod(),
                ReleaseRecordsRequest.newBuilder()
                        .setGroup(member.groupId())
                        .setMemberId(member.memberId())
                        .setPrincipal(member.principal())
                        .build(),
                Duration.ZERO,
                Function.identity());
    }

    private static WantedRecords toProto(Wanted wanted) {
        WantedRecords.Builder proto =
                WantedRecords.newBuilder()
                        .setGroup(wanted.member().groupId())
                        .setMemberId(wanted.member().memberId())
                        .setPrincipal(wanted.member().principal())
                        .setMaxWaitMs((int) wanted.waitMax().toMillis());
        Map<UUID, WantedPartitions.Builder> topics = new HashMap<>();
        for (TopicIdPartition partition : wanted.partitions()) {
            topics.computeIfAbsent(
                            partition.topicId(),
                            id -> proto.addTopicsBuilder().setTopicId(TopicIds.toBytes(id)))
                    .addPartitions(partition.partition());
        }
        return proto.build();
    }

    private <Q, A, T> CompletableFuture<T> ask(
            MethodDescriptor<Q, A> method, Q request, Duration wait, Function<A, T> mapping) {
        Channel channel = channels.toNode(nodeId).orElseThrow(() -> unknownAddress(nodeId));
        CallOptions options =
                CallOptions.DEFAULT
                        .withDeadlineAfter(wait.plus(MARGIN).toMillis(), TimeUnit.MILLISECONDS)
                        .withMaxInboundMessageSize(MessageLimits.BATCH_MESSAGE_BYTES_MAX);
        CompletableFuture<T> result = new CompletableFuture<>();
        // This thread may be serving another client's call, whose end must not cancel this one.
        Context.ROOT.run(() -> {
            ClientCall<Q, A> call = channel.newCall(method, options);
            call.start(new Listener<>(result, mapping), new Metadata());
            call.request(2);
            call.sendMessage(request);
            call.halfClose();
            var _ =
                    result.whenComplete((done, failure) -> {
                        if (result.isCancelled()) {
                            call.cancel("the member stopped waiting", null);
                        }
                    });
        });
        return result;
    }

    static RejectedException unknownAddress(int nodeId) {
        return new RejectedException(
                ErrorCode.UNREACHABLE, "The address of node " + nodeId + " is not known.");
    }

    private static final class Listener<A, T> extends ClientCall.Listener<A> {
        private final CompletableFuture<T> result;
        private final Function<A, T> mapping;

        Listener(CompletableFuture<T> result, Function<A, T> mapping) {
            this.result = result;
            this.mapping = mapping;
        }

        @Override
        public void onMessage(A response) {
            result.complete(mapping.apply(response));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!result.isDone()) {
                result.completeExceptionally(RejectionCodec.fromStatus(status, trailers));
            }
        }
    }
}
