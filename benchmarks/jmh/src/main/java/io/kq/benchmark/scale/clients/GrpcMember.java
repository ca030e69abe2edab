package io.kq.benchmark.scale.clients;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.kq.v1.CommitSession;
import io.kq.v1.CommittedSession;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.JoinGroup;
import io.kq.v1.SessionHeartbeat;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.concurrent.CompletableFuture;

/** A member with a gRPC session stream. */
final class GrpcMember implements Member, StreamObserver<SessionResponse> {

    private final String topic;
    private final CompletableFuture<Member> assigned = new CompletableFuture<>();
    private final Replies commits = new Replies();
    private final StreamObserver<SessionRequest> stream;
    private volatile int epoch;

    private GrpcMember(Channel coordinator, String topic) {
        this.topic = topic;
        this.stream = GroupServiceGrpc.newStub(coordinator).session(this);
    }

    /** Completes when the member has its assignment. */
    static CompletableFuture<Member> join(Channel coordinator, String group, String topic) {
        GrpcMember member = new GrpcMember(coordinator, topic);
        member.send(
                SessionRequest.newBuilder()
                        .setJoin(JoinGroup.newBuilder().setGroup(group).addTopics(topic)));
        return member.assigned;
    }

    @Override
    public CompletableFuture<Void> commit(long offset) {
        CompletableFuture<Void> reply = commits.expect();
        GroupOffset.Builder committed = GroupOffset.newBuilder().setTopic(topic).setOffset(offset);
        send(
                SessionRequest.newBuilder()
                        .setCommit(
                                CommitSession.newBuilder()
                                        .setMemberEpoch(epoch)
                                        .addOffsets(committed)));
        return reply;
    }

    @Override
    public CompletableFuture<Void> heartbeat() {
        send(SessionRequest.newBuilder().setHeartbeat(SessionHeartbeat.getDefaultInstance()));
        return CompletableFuture.completedFuture(null);
    }

    private synchronized void send(SessionRequest.Builder request) {
        stream.onNext(request.build());
    }

    @Override
    public void onNext(SessionResponse response) {
        CommittedSession committed = response.getCommitted();
        if (response.hasFenced() || committed.hasError() || committed.getRefusedCount() > 0) {
            onError(new IllegalStateException("the coordinator responded with " + response));
        } else if (response.hasCommitted()) {
            commits.succeed();
        } else if (response.getAssignment().getAssignedCount() > 0) {
            epoch = response.getAssignment().getMemberEpoch();
            assigned.complete(this);
        }
    }

    @Override
    public void onError(Throwable cause) {
        assigned.completeExceptionally(cause);
        commits.fail(cause);
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("the coordinator ended the session"));
    }
}
