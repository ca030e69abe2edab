package io.kq.benchmark.compare.load;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.kq.v1.CommitSession;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.JoinGroup;
import io.kq.v1.SessionHeartbeat;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;

/**
 * A member of a group that only commits, by the .proto files: what is measured with many of them is
 * the coordinator, not a hundred clients on the same processors.
 */
final class WireMember implements StreamObserver<SessionResponse> {

    private final String topic;
    private final LongConsumer answered;
    private final Runnable refused;
    private final StreamObserver<SessionRequest> stream;
    private final CountDownLatch joined = new CountDownLatch(1);

    /** When each commit that is not answered was to be sent; answers come in their order. */
    private final ConcurrentLinkedQueue<Long> due = new ConcurrentLinkedQueue<>();

    private volatile int epoch;

    /**
     * @param answered told when each commit that is safe was to be sent
     * @param refused told of all others
     */
    WireMember(
            Channel coordinator,
            String topic,
            String group,
            LongConsumer answered,
            Runnable refused) {
        this.topic = topic;
        this.answered = answered;
        this.refused = refused;
        this.stream = GroupServiceGrpc.newStub(coordinator).session(this);
        say(
                SessionRequest.newBuilder()
                        .setJoin(JoinGroup.newBuilder().setGroup(group).addTopics(topic)));
    }

    private synchronized void say(SessionRequest.Builder message) {
        stream.onNext(message.build());
    }

    void awaitShare() throws InterruptedException {
        joined.await();
    }

    void commit(long offset, long dueNanos) {
        due.add(dueNanos);
        say(
                SessionRequest.newBuilder()
                        .setCommit(
                                CommitSession.newBuilder()
                                        .setMemberEpoch(epoch)
                                        .addOffsets(
                                                GroupOffset.newBuilder()
                                                        .setTopic(topic)
                                                        .setOffset(offset))));
    }

    void beat() {
        say(SessionRequest.newBuilder().setHeartbeat(SessionHeartbeat.getDefaultInstance()));
    }

    @Override
    public void onNext(SessionResponse message) {
        if (message.hasAssignment() && message.getAssignment().getAssignedCount() > 0) {
            epoch = message.getAssignment().getMemberEpoch();
            joined.countDown();
        } else if (message.hasCommitted()) {
            Long oldest = due.poll();
            boolean safe =
                    !message.getCommitted().hasError()
                            && message.getCommitted().getRefusedCount() == 0;
            if (safe && oldest != null) {
                answered.accept(oldest);
            } else {
                refused.run();
            }
        }
    }

    @Override
    public void onError(Throwable lost) {
        while (due.poll() != null) {
            refused.run();
        }
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("the coordinator ended the session"));
    }
}
