package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CommitSession;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.JoinGroup;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.SessionHeartbeat;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Streams that were allowed when they began. */
@TestInstance(Lifecycle.PER_CLASS)
class StreamAccessIT {

    private GuardedNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = new GuardedNode(directory);
        node.createTopic("t");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** What a stream says, and how it ends. */
    private static final class Heard<A> implements StreamObserver<A> {
        private final List<A> messages = new CopyOnWriteArrayList<>();
        private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

        @Override
        public void onNext(A message) {
            messages.add(message);
        }

        @Override
        public void onError(Throwable why) {
            failure.complete(why);
        }

        @Override
        public void onCompleted() {
            failure.completeExceptionally(new AssertionError("it ended well"));
        }
    }

    private static ProduceRequest batch() {
        return batch("t");
    }

    private static ProduceRequest batch(String topic) {
        return ProduceRequest.newBuilder()
                .addBatches(
                        ProduceBatch.newBuilder()
                                .setTopic(topic)
                                .setPlain(
                                        Records.newBuilder()
                                                .addRecords(
                                                        Record.newBuilder()
                                                                .setValue(
                                                                        ByteString.copyFromUtf8(
                                                                                "v")))))
                .build();
    }

    private static String reason(Heard<ProduceResponse> heard, int index) {
        eventually("an answer", () -> heard.messages.size() > index);
        return heard.messages.get(index).getResults(0).getError().getReason();
    }

    @Test
    void whoMayNotWriteAnyMoreIsToldBatchByBatch() {
        node.add(List.of(GuardedNode.allows("w", AclOperation.WRITE, ResourceType.TOPIC, "t")));
        Heard<ProduceResponse> heard = new Heard<>();
        StreamObserver<ProduceRequest> producer =
                LogServiceGrpc.newStub(node.as("w")).produce(heard);
        producer.onNext(batch());
        assertThat(reason(heard, 0)).isEmpty();
        node.removeAll("w");
        producer.onNext(batch());
        assertThat(reason(heard, 1)).isEqualTo("PERMISSION_DENIED");
        node.add(List.of(GuardedNode.allows("w", AclOperation.WRITE, ResourceType.TOPIC, "t")));
        producer.onNext(batch());
        assertThat(reason(heard, 2)).as("the stream went on").isEmpty();
        producer.onCompleted();
    }

    @Test
    void whoMayNotReadAnyMoreGetsNothingNew() {
        node.add(List.of(GuardedNode.allows("r", AclOperation.READ, ResourceType.TOPIC, "t")));
        Heard<FetchResponse> heard = new Heard<>();
        StreamObserver<FetchRequest> reader = LogServiceGrpc.newStub(node.as("r")).fetch(heard);
        reader.onNext(
                FetchRequest.newBuilder()
                        .addSubscribe(FetchSubscription.newBuilder().setTopic("t"))
                        .setCreditBytes(1 << 20)
                        .build());
        write();
        eventually("data", () -> !heard.messages.isEmpty());
        node.removeAll("r");
        int before = heard.messages.size();
        write();
        eventually("an end", () -> heard.messages.size() > before);
        assertThat(heard.messages.get(before).getData(0))
                .satisfies(data -> {
                    assertThat(data.getError().getReason()).isEqualTo("PERMISSION_DENIED");
                    assertThat(data.getPlain().getRecordsCount()).isZero();
                });
        reader.onCompleted();
    }

    private void write() {
        write("t");
    }

    private void write(String topic) {
        Heard<ProduceResponse> heard = new Heard<>();
        StreamObserver<ProduceRequest> producer =
                LogServiceGrpc.newStub(node.as(GuardedNode.ROOT)).produce(heard);
        producer.onNext(batch(topic));
        assertThat(reason(heard, 0)).isEmpty();
        producer.onCompleted();
    }

    @Test
    void memberThatMayNotReadAnyMoreLeavesItsGroup() {
        node.add(
                List.of(
                        GuardedNode.allows("m", AclOperation.READ, ResourceType.TOPIC, "t"),
                        GuardedNode.allows("m", AclOperation.READ, ResourceType.GROUP, "g")));
        Member member = join("m", "g");
        eventually(
                "a share",
                () -> member.hears.messages.stream().anyMatch(SessionResponse::hasAssignment));
        node.removeAll("m");
        member.says.onNext(
                SessionRequest.newBuilder()
                        .setHeartbeat(SessionHeartbeat.getDefaultInstance())
                        .build());
        assertThat(RejectionCodec.fromThrowable(member.hears.failure.join()).code())
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    private record Member(StreamObserver<SessionRequest> says, Heard<SessionResponse> hears) {}

    /** Again if need be: the coordinator may not be there in a node's first moments. */
    private Member join(String user, String group) {
        Member[] last = {begin(user, group)};
        eventually(
                "it is a member",
                () -> {
                    if (last[0].hears.failure.isDone()) {
                        last[0] = begin(user, group);
                    }
                    return !last[0].hears.messages.isEmpty();
                });
        return last[0];
    }

    private Member begin(String user, String group) {
        Heard<SessionResponse> heard = new Heard<>();
        StreamObserver<SessionRequest> says =
                GroupServiceGrpc.newStub(node.as(user)).session(heard);
        says.onNext(
                SessionRequest.newBuilder()
                        .setJoin(JoinGroup.newBuilder().setGroup(group).addTopics("t"))
                        .build());
        return new Member(says, heard);
    }

    /** One answer for a topic that is there and another for one that is not would tell. */
    @Test
    void commitsDoNotTellWhichTopicsThereAre() {
        node.createTopic("payroll");
        node.add(
                List.of(
                        GuardedNode.allows("c", AclOperation.READ, ResourceType.TOPIC, "t"),
                        GuardedNode.allows("c", AclOperation.READ, ResourceType.GROUP, "gc")));
        for (String topic : List.of("payroll", "nowhere")) {
            Member member = join("c", "gc");
            member.says.onNext(
                    SessionRequest.newBuilder()
                            .setCommit(
                                    CommitSession.newBuilder()
                                            .addOffsets(GroupOffset.newBuilder().setTopic(topic)))
                            .build());
            assertThat(RejectionCodec.fromThrowable(member.hears.failure.join()))
                    .hasMessageContaining("User:c may not READ topic '" + topic + "'");
        }
    }

    @Test
    void whoWaitedForRecordsAndMayNotReadThemAnyMoreGetsNone() {
        node.createTopic("later");
        node.add(List.of(GuardedNode.allows("p", AclOperation.READ, ResourceType.TOPIC, "later")));
        Heard<FetchOnceResponse> heard = new Heard<>();
        LogServiceGrpc.newStub(node.as("p"))
                .fetchOnce(
                        FetchOnceRequest.newBuilder()
                                .addSubscriptions(FetchSubscription.newBuilder().setTopic("later"))
                                .setMaxWaitMs(60_000)
                                .build(),
                        heard);
        // It must have begun to wait: an answer to something else on the same connection comes
        // after.
        var _ =
                ClusterServiceGrpc.newBlockingStub(node.as("p"))
                        .getMetadata(GetMetadataRequest.getDefaultInstance());
        node.removeAll("p");
        write("later");
        eventually("an answer", () -> !heard.messages.isEmpty());
        assertThat(heard.messages.get(0).getData(0).getError().getReason())
                .isEqualTo("PERMISSION_DENIED");
        assertThat(heard.messages.get(0).getData(0).getPlain().getRecordsCount()).isZero();
    }

    @Test
    void streamEndsWithItsToken() {
        Channel shortly = node.as("w", Duration.ofSeconds(-28));
        Heard<WatchMetadataResponse> heard = new Heard<>();
        ClusterServiceGrpc.newStub(shortly)
                .watchMetadata(WatchMetadataRequest.getDefaultInstance(), heard);
        Throwable failure = heard.failure.join();
        assertThat(heard.messages).isNotEmpty();
        assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(RejectionCodec.fromThrowable(failure).code()).isEqualTo(ErrorCode.TOKEN_EXPIRED);
    }
}
