package io.kq.broker.rpc.share;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** {@code kq.internal.v1.ShareLeaderService} on the node port. */
public final class ShareLeaderService extends ShareLeaderServiceImplBase {

    private final LocalLeader leader;

    public ShareLeaderService(PlainShareFetch fetches) {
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
                new Member(Access.current().context(), request.getGroup(), request.getMemberId());
        Answers.unary(
                observer,
                () -> leader.release(member),
                done -> ReleaseRecordsResponse.getDefaultInstance());
    }

    private static ShareLeader.Wanted wanted(WantedRecords proto) {
        List<TopicIdPartition> partitions = new ArrayList<>();
        for (WantedPartitions topic : proto.getTopicsList()) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            topic.getPartitionsList()
                    .forEach(index -> partitions.add(new TopicIdPartition(id, index)));
        }
        return new ShareLeader.Wanted(
                new Member(Access.current().context(), proto.getGroup(), proto.getMemberId()),
                partitions,
                Duration.ofMillis(proto.getMaxWaitMs()));
    }
}
