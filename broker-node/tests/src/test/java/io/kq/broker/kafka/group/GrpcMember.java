package io.kq.broker.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.kq.runtime.Eventually;
import io.kq.v1.Assignment;
import io.kq.v1.CommitSession;
import io.kq.v1.CommittedSession;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.JoinGroup;
import io.kq.v1.LeaveGroup;
import io.kq.v1.ReleasePartitions;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A gRPC group member that consumes nothing, and releases partitions as soon as it is asked to. */
final class GrpcMember implements StreamObserver<SessionResponse>, AutoCloseable {

    private static final int SESSION_MILLIS = 600_000;

    private final StreamObserver<SessionRequest> requests;
    private final CompletableFuture<CommittedSession> committed = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Assignment assignment = Assignment.getDefaultInstance();

    GrpcMember(Channel channel, String group, String topic) {
        requests = GroupServiceGrpc.newStub(channel).session(this);
        send(
                SessionRequest.newBuilder()
                        .setJoin(
                                JoinGroup.newBuilder()
                                        .setGroup(group)
                                        .addTopics(topic)
                                        .setSessionTimeoutMs(SESSION_MILLIS)));
    }

    private synchronized void send(SessionRequest.Builder request) {
        requests.onNext(request.build());
    }

    Assignment awaitPartitions(int count) {
        Eventually.eventually(
                "the gRPC member has " + count + " partitions",
                () -> assignment.getAssignedCount() == count);
        return assignment;
    }

    /** Once only. */
    void commit(String topic, int partition, long offset) {
        GroupOffset.Builder at =
                GroupOffset.newBuilder().setTopic(topic).setPartition(partition).setOffset(offset);
        send(
                SessionRequest.newBuilder()
                        .setCommit(
                                CommitSession.newBuilder()
                                        .setMemberEpoch(assignment.getMemberEpoch())
                                        .addOffsets(at)));
        assertThat(committed.orTimeout(60, TimeUnit.SECONDS).join())
                .isEqualTo(CommittedSession.getDefaultInstance());
    }

    void leave() {
        if (!ended.isDone()) {
            send(SessionRequest.newBuilder().setLeave(LeaveGroup.getDefaultInstance()));
        }
        ended.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Override
    public void onNext(SessionResponse response) {
        if (response.hasCommitted()) {
            committed.complete(response.getCommitted());
        } else if (response.hasAssignment()) {
            assignment = response.getAssignment();
            if (assignment.getAwaitsRelease()) {
                send(
                        SessionRequest.newBuilder()
                                .setRelease(
                                        ReleasePartitions.newBuilder()
                                                .setVersion(assignment.getVersion())));
            }
        }
    }

    @Override
    public void onError(Throwable failure) {
        ended.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
        ended.complete(null);
    }

    @Override
    public void close() {
        leave();
    }
}
