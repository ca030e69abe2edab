package io.kq.broker.rpc.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.kq.broker.doubles.Batches;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.follower.Follower;
import io.kq.internal.v1.ReplicaData;
import io.kq.internal.v1.ReplicateResponse;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.rpc.TopicIds;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A follower's end of a stream, over a call that gRPC's rules hold for. */
class LeaderStreamTest {

    private final SimulatedChannel channel = new SimulatedChannel();
    private final LeaderStream stream = LeaderStream.open(channel, 1, () -> 7, new AtomicLong());
    private final SimulatedFollower follower = new SimulatedFollower();

    /** Makes one call, which takes messages until it is cancelled, and tells nobody of its end. */
    private static final class SimulatedChannel extends Channel {
        private int sent;
        private boolean cancelled;
        private Consumer<ReplicateResponse> leader = nobody -> {};

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    leader =
                            said ->
                                    listener.onMessage(
                                            method.parseResponse(
                                                    new ByteArrayInputStream(said.toByteArray())));
                }

                @Override
                public void request(int count) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {
                    cancelled = true;
                }

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {
                    if (cancelled) {
                        throw new IllegalStateException("call was cancelled");
                    }
                    sent++;
                }
            };
        }

        @Override
        public String authority() {
            return "leader";
        }
    }

    /** Notes what it is told. */
    private static final class SimulatedFollower implements Follower {

        private final List<String> told = new ArrayList<>();

        @Override
        public TopicPartition partition() {
            return new TopicPartition("t", 0);
        }

        @Override
        public TopicIdPartition id() {
            return new TopicIdPartition(new UUID(0, 1), 0);
        }

        @Override
        public void pushed(
                long generation,
                int leaderEpoch,
                long highWatermark,
                long logStartOffset,
                List<BatchBytes> batches) {
            List<Long> offsets = batches.stream().map(b -> b.header().baseOffset()).toList();
            told.add("epoch " + leaderEpoch + " " + offsets + " committed " + highWatermark);
        }

        @Override
        public void diverged(long generation, int leaderEpoch, int epoch, long endOffset) {}

        @Override
        public void lost(long generation) {
            told.add("lost");
        }
    }

    @Test
    void sendsSubscriptionsAndTheirEnds() {
        assertThat(stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2))).isTrue();
        stream.unsubscribe(follower, 1);
        assertThat(channel.sent).isEqualTo(2);
    }

    /** That records are committed, without records: there is nothing to acknowledge. */
    @Test
    void doesNotAnswerWhereThereIsNothingToSay() {
        stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2));
        channel.leader.accept(
                ReplicateResponse.newBuilder()
                        .addData(
                                ReplicaData.newBuilder()
                                        .setSubscriptionId(1)
                                        .setTopicId(TopicIds.toBytes(follower.id().topicId()))
                                        .setLeaderEpoch(3)
                                        .setHighWatermark(10))
                        .build());
        assertThat(channel.sent).isEqualTo(1);
    }

    @Test
    void piecesNextToEachOtherAreOnePushUnlessTheirEpochsDiffer() {
        stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2));
        ReplicaData.Builder end = piece(4, 13, 0).clearPacked();
        end.getErrorBuilder().setReason("NOT_LEADER");
        channel.leader.accept(
                ReplicateResponse.newBuilder()
                        .addData(piece(3, 10, 8))
                        .addData(piece(3, 11, 9))
                        .addData(piece(4, 12, 10))
                        .addData(end)
                        .build());
        assertThat(follower.told)
                .containsExactly(
                        "epoch 3 [10, 11] committed 9", "epoch 4 [12] committed 10", "lost");
    }

    @Test
    void piecesWhoseLogsStartElsewhereAreTwoPushes() {
        stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2));
        channel.leader.accept(
                ReplicateResponse.newBuilder()
                        .addData(piece(3, 10, 8))
                        .addData(piece(3, 11, 9).setLogStartOffset(5))
                        .build());
        assertThat(follower.told)
                .containsExactly("epoch 3 [10] committed 8", "epoch 3 [11] committed 9");
    }

    private ReplicaData.Builder piece(int leaderEpoch, long offset, long highWatermark) {
        return ReplicaData.newBuilder()
                .setSubscriptionId(1)
                .setTopicId(TopicIds.toBytes(follower.id().topicId()))
                .setLeaderEpoch(leaderEpoch)
                .setHighWatermark(highWatermark)
                .setPacked(ByteString.copyFrom(Batches.sent(offset, leaderEpoch, 1)));
    }

    @Test
    void creditAloneIsSentOnlyWhenItHasAddedUp() {
        stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2));
        ReplicaData.Builder unwanted =
                ReplicaData.newBuilder()
                        .setSubscriptionId(99)
                        .setPacked(ByteString.copyFrom(new byte[300_000]));
        ReplicateResponse push = ReplicateResponse.newBuilder().addData(unwanted).build();

        channel.leader.accept(push);
        assertThat(channel.sent).isEqualTo(1);
        channel.leader.accept(push);
        assertThat(channel.sent).isEqualTo(2);
    }

    /** A stop cancels the streams first and closes the replicas then, which unsubscribe. */
    @Test
    void saysNothingMoreOnceItIsCancelled() {
        stream.subscribe(follower, new Subscribe(0, 1, 3, 10, 2));
        stream.cancel();
        stream.unsubscribe(follower, 1);
        assertThat(channel.sent).isEqualTo(1);
        assertThat(stream.subscribe(follower, new Subscribe(0, 2, 3, 10, 2))).isFalse();
    }
}
