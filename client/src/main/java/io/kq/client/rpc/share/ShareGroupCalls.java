package io.kq.client.rpc.share;

import io.grpc.MethodDescriptor;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.admin.ShareGroups;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.group.GroupMapping;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.share.BlockingCalls;
import io.kq.protocol.rpc.share.DeadLetterTopic;
import io.kq.protocol.share.DeadLetterQueue;
import io.kq.runtime.EventLoop;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.DeleteShareOffsetsRequest;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.GetShareGroupResponse;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.SharePartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The admin calls about share groups in the client's own values. */
public final class ShareGroupCalls implements ShareGroups {

    private final UnaryCalls calls;
    private final EventLoop loop;

    public ShareGroupCalls(UnaryCalls calls, EventLoop loop) {
        this.calls = calls;
        this.loop = loop;
    }

    @Override
    public CompletableFuture<ShareGroupDescription> describe(String group) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getGetShareGroupMethod(),
                        GetShareGroupRequest.newBuilder().setGroup(group).build())
                .thenApply(ShareGroupCalls::description);
    }

    private static ShareGroupDescription description(GetShareGroupResponse proto) {
        return new ShareGroupDescription(
                GroupMapping.listing(proto.getSummary()),
                proto.getGroupEpoch(),
                proto.getMembersList().stream().map(GroupMapping::member).toList(),
                proto.getPartitionsList().stream().map(ShareGroupCalls::partition).toList(),
                Optional.of(proto.getDeadLetterTopic()).filter(topic -> !topic.isEmpty()));
    }

    private static ShareGroupDescription.Partition partition(SharePartition proto) {
        return new ShareGroupDescription.Partition(
                new TopicPartition(proto.getTopic(), proto.getPartition()),
                proto.getStartOffset(),
                proto.getBacklog(),
                proto.getInFlight(),
                proto.getRedeliveries(),
                proto.getDeadLetters(),
                proto.getArchiving(),
                proto.getDiscarded(),
                proto.hasError()
                        ? Optional.of(RejectionCodec.fromProto(proto.getError()))
                        : Optional.empty());
    }

    @Override
    public CompletableFuture<Void> setOffsets(
            String group, Map<TopicPartition, Long> startOffsets, boolean validateOnly) {
        AlterShareOffsetsRequest.Builder request =
                AlterShareOffsetsRequest.newBuilder().setGroup(group).setValidateOnly(validateOnly);
        startOffsets.forEach(
                (partition, offset) ->
                        request.addOffsetsBuilder()
                                .setTopic(partition.topic())
                                .setPartition(partition.partition())
                                .setStartOffset(offset));
        return calls.callNewer(ShareGroupServiceGrpc.getAlterShareOffsetsMethod(), request.build())
                .thenApply(done -> null);
    }

    @Override
    public CompletableFuture<Void> deleteOffsets(String group, Set<String> topics) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getDeleteShareOffsetsMethod(),
                        DeleteShareOffsetsRequest.newBuilder()
                                .setGroup(group)
                                .addAllTopics(topics)
                                .build())
                .thenApply(done -> null);
    }

    @Override
    public DeadLetterQueue deadLetters(String group) {
        return DeadLetterTopic.of(new Blocking(), group);
    }

    private final class Blocking implements BlockingCalls {
        @Override
        public <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
            if (loop.isCurrent()) {
                throw new IllegalStateException(
                        "This blocking call would deadlock the client's own thread: call it from"
                                + " another thread.");
            }
            try {
                return calls.call(method, request).join();
            } catch (CompletionException failure) {
                throw RejectionCodec.fromThrowable(failure);
            }
        }
    }
}
