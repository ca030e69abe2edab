package io.kq.broker.rpc.group;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.stub.ServerCallStreamObserver;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.broker.rpc.CallTrace;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.work.PendingRequests;
import io.kq.v1.JoinGroup;
import io.kq.v1.SessionHeartbeat;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What one member's stream can make a node hold. */
class SessionCallTest {

    private static final SessionRequest HEARTBEAT =
            SessionRequest.newBuilder().setHeartbeat(SessionHeartbeat.getDefaultInstance()).build();

    private final InMemoryGroups node = new InMemoryGroups();
    private final Client client = new Client();
    private final SessionCall call =
            new SessionCall(
                    node.requests(),
                    nodeId -> Optional.empty(),
                    new InflightBudget(1 << 20, 1 << 20),
                    new PendingRequests(Clock.system()),
                    RequestContext.internal("test", Clock.system()),
                    new GroupCaller(
                            "connection",
                            "/client",
                            CallTrace.of(new Metadata()),
                            Optional.empty()),
                    client);

    /** A client that reads everything. */
    private static final class Client extends ServerCallStreamObserver<SessionResponse> {

        private final AtomicInteger requested = new AtomicInteger();
        private Runnable onCancel = () -> {};
        private Runnable onClose = () -> {};

        @Override
        public void request(int count) {
            requested.addAndGet(count);
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            onCancel = handler;
        }

        @Override
        public void setOnCloseHandler(Runnable handler) {
            onClose = handler;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void onNext(SessionResponse response) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }

    @AfterEach
    void close() {
        client.onClose.run();
        node.close();
    }

    private static SessionRequest join(int repetitions) {
        return SessionRequest.newBuilder()
                .setJoin(
                        JoinGroup.newBuilder()
                                .setGroup("g")
                                .addAllTopics(Collections.nCopies(repetitions, "a")))
                .build();
    }

    /** Joins and repeats a message while the coordinator is busy. Returns how often it was read. */
    private int flood(SessionRequest message) {
        Runnable resume = node.pause();
        call.onNext(join(1));
        int sent = 1;
        while (sent < client.requested.get() && sent < 1_000) {
            call.onNext(message);
            sent++;
        }
        resume.run();
        int read = sent;
        eventually("reading resumes", () -> client.requested.get() > read);
        return read - 1;
    }

    @Test
    void readingPausesWhileTwoJoinsAreUnanswered() {
        assertThat(flood(join(1))).isEqualTo(1);
    }

    @Test
    void heartbeatsPassAJoinButDoNotPileUp() {
        assertThat(flood(HEARTBEAT)).isEqualTo(64);
    }

    @Test
    void theLastJoinIsChargedUntilTheCallIsCancelled() {
        long before = RequestHeap.PROCESS.usedBytes();
        call.onNext(join(10_000));
        long one = RequestHeap.PROCESS.usedBytes() - before;
        assertThat(one).isGreaterThan(800_000);

        call.onNext(join(10_000));
        assertThat(RequestHeap.PROCESS.usedBytes()).isEqualTo(before + one);

        client.onCancel.run();
        assertThat(RequestHeap.PROCESS.usedBytes()).isEqualTo(before);
    }

    @Test
    void aCallThatTheNodeEndsReleasesItsJoin() {
        long before = RequestHeap.PROCESS.usedBytes();
        call.onNext(join(10_000));

        client.onClose.run();

        assertThat(RequestHeap.PROCESS.usedBytes()).isEqualTo(before);
    }

    @Test
    void withoutHeapOnlyLargeJoinsAreRejected() {
        RequestHeap heap = new RequestHeap(1 << 10);
        JoinMemory memory = new JoinMemory(heap);

        memory.replace(join(10).getJoin());

        assertThatThrownBy(() -> memory.replace(join(100).getJoin()))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        why -> assertThat(why.code()).isEqualTo(ErrorCode.OVERLOADED));
        assertThat(heap.usedBytes()).isZero();
    }
}
