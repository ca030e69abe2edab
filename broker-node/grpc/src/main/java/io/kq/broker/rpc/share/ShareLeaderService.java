package io.kq.broker.rpc.share;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.internal.v1.AcknowledgeRecordsRequest;
import io.kq.internal.v1.AcknowledgeRecordsResponse;
import io.kq.internal.v1.AcquireRecordsRequest;
import io.kq.internal.v1.AcquireRecordsResponse;
import io.kq.internal.v1.AwaitRecordsRequest;
import io.kq.internal.v1.AwaitRecordsResponse;
import io.kq.internal.v1.ReleaseRecordsRequest;
import io.kq.internal.v1.ReleaseRecordsResponse;
import io.kq.internal.v1.ShareLeaderServiceGrpc.ShareLeaderServiceImplBase;
import io.kq.internal.v1.WantedPartitions;
import io.kq.internal.v1.WantedRecords;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.AcknowledgeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** {@code kq.internal.v1.ShareLeaderService} on the node port. */
public final class ShareLeaderService extends ShareLeaderServiceImplBase {

    private final ShareRequests shares;
    private final LocalLeader leader;

    public ShareLeaderService(PlainShareFetch fetches) {
        this.shares = fetches.shares();
        this.leader = new LocalLeader(fetches);
    }

    @Override
    public void acquireRecords(
            AcquireRecordsRequest request, StreamObserver<AcquireRecordsResponse> observer) {
        CancellableCalls.respond(
                observer,
                leader.acquire(
                        wanted(request.getWanted()),
                        request.getMaxRecords(),
                        request.getMaxBytes()),
                received -> AcquireRecordsResponse.newBuilder().setReceived(received).build());
    }

    @Override
    public void awaitRecords(
            AwaitRecordsRequest request, StreamObserver<AwaitRecordsResponse> observer) {
        CancellableCalls.respond(
                observer,
                leader.await(wanted(request.getWanted())),
                available -> AwaitRecordsResponse.newBuilder().setAvailable(available).build());
    }

    @Override
    public void releaseRecords(
            ReleaseRecordsRequest request, StreamObserver<ReleaseRecordsResponse> observer) {
        Member member =
                new Member(
                        Access.current().context(),
                        request.getGroup(),
                        request.getMemberId(),
                        request.getPrincipal());
        Answers.unary(
                observer,
                () -> leader.release(member),
                done -> ReleaseRecordsResponse.getDefaultInstance());
    }

    @Override
    public void acknowledgeRecords(
            AcknowledgeRecordsRequest forwarded,
            StreamObserver<AcknowledgeRecordsResponse> observer) {
        AcknowledgeRequest request = forwarded.getRequest();
        Member member =
                new Member(
                        Access.current().context(),
                        request.getGroup(),
                        request.getMemberId(),
                        forwarded.getPrincipal());
        TopicIdPartition id =
                new TopicIdPartition(
                        TopicIds.fromBytes(forwarded.getTopicId()), request.getPartition());
        Answers.unary(
                observer,
                () -> AcknowledgeCall.atLeader(shares, member, id, AcknowledgeCall.ranges(request)),
                done -> AcknowledgeRecordsResponse.getDefaultInstance());
    }

    private static ShareLeader.Wanted wanted(WantedRecords proto) {
        List<TopicIdPartition> partitions = new ArrayList<>();
        for (WantedPartitions topic : proto.getTopicsList()) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            topic.getPartitionsList()
                    .forEach(index -> partitions.add(new TopicIdPartition(id, index)));
        }
        return new ShareLeader.Wanted(
                new Member(
                        Access.current().context(),
                        proto.getGroup(),
                        proto.getMemberId(),
                        proto.getPrincipal()),
                partitions,
                Duration.ofMillis(proto.getMaxWaitMs()));
    }
}
