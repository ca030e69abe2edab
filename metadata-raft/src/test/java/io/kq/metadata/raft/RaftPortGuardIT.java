package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.snapshot.FirstState;
import io.kq.metadata.snapshot.ShardSnapshotFile;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raft requests to a voter that listens where its predecessor did. */
class RaftPortGuardIT {

    private static final UUID OLD_DISK = new UUID(1, 1);
    static final UUID NEW_DISK = new UUID(2, 1);

    private final CountDownLatch shardStarting = new CountDownLatch(1);
    private final CountDownLatch shardMayStart = new CountDownLatch(1);

    @TempDir private Path directory;
    private RatisQuorum voter;
    private ManagedChannel channel;
    private RaftServerProtocolServiceStub leader;

    @BeforeEach
    void start() throws IOException {
        int port = FreePorts.next();
        voter =
                RatisQuorum.start(
                        "cluster",
                        1,
                        NEW_DISK,
                        RaftConfig.of(List.of(), directory, "127.0.0.1", port),
                        new RatisQuorumIT.NoEvents(),
                        shard -> new SlowShard(),
                        (where, cause) -> {
                            throw new IllegalStateException(where, cause);
                        });
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        leader = RaftServerProtocolServiceGrpc.newStub(channel);
    }

    @AfterEach
    void stop() {
        shardMayStart.countDown();
        channel.shutdownNow();
        voter.abandon();
    }

    @Test
    void rejectsEveryRequestForItsPredecessor() throws Exception {
        RaftRpcRequestProto header = headerFor(OLD_DISK);
        var vote = RequestVoteRequestProto.newBuilder().setServerRequest(header).build();
        var transfer =
                StartLeaderElectionRequestProto.newBuilder().setServerRequest(header).build();
        var read = ReadIndexRequestProto.newBuilder().setServerRequest(header).build();
        var snapshot = InstallSnapshotRequestProto.newBuilder().setServerRequest(header).build();

        this.<RequestVoteReplyProto>assertRejected(reply -> leader.requestVote(vote, reply));
        this.<StartLeaderElectionReplyProto>assertRejected(
                reply -> leader.startLeaderElection(transfer, reply));
        this.<ReadIndexReplyProto>assertRejected(reply -> leader.readIndex(read, reply));
        this.<InstallSnapshotReplyProto>assertRejected(
                reply -> leader.installSnapshot(reply).onNext(snapshot));
        this.<AppendEntriesReplyProto>assertRejected(
                reply -> leader.appendEntries(reply).onNext(heartbeat(OLD_DISK, 5)));
        assertThat(voter.metadata().view().term()).isZero();
    }

    @Test
    void checksEachMessageOfAStream() throws Exception {
        Outcome<AppendEntriesReplyProto> outcome = new Outcome<>();
        StreamObserver<AppendEntriesRequestProto> stream = leader.appendEntries(outcome);
        stream.onNext(heartbeat(NEW_DISK, 5));
        assertThat(outcome.reply.get(30, TimeUnit.SECONDS).getServerReply().getSuccess()).isTrue();
        stream.onNext(heartbeat(OLD_DISK, 6));
        assertThat(outcome.end.get(30, TimeUnit.SECONDS).getCode())
                .isEqualTo(Status.Code.NOT_FOUND);
        assertThat(voter.metadata().view().term()).isEqualTo(5);
    }

    @Test
    void keepsTheVotersOfAnAppendThatTruncatesItsLog() throws Exception {
        append(entries(1, configuration(1, 0, 0, 1, 2)));
        append(entries(2, configuration(2, 0, 0, 1, 2), configuration(2, 1, 0, 1, 3)));
        assertThat(voterIds()).containsExactly(0, 1, 3);
    }

    @Test
    void keepsTheVotersThatFollowAnAppendReceivedTwice() throws Exception {
        append(entries(1, configuration(1, 0, 0, 1, 2), configuration(1, 1, 0, 1, 3)));
        append(entries(1, configuration(1, 0, 0, 1, 2)));
        assertThat(voterIds()).containsExactly(0, 1, 3);
    }

    /** As after a reconnect, when the old stream still delivers. */
    @Test
    void acceptsAppendsOnOverlappingStreams() throws Exception {
        for (int term = 1; term <= 10; term++) {
            AppendEntriesRequestProto request = entries(term, configuration(term, 0, 0, 1, 2));
            List<Outcome<AppendEntriesReplyProto>> streams = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                streams.add(new Outcome<>());
                leader.appendEntries(streams.get(i)).onNext(request);
            }
            for (Outcome<AppendEntriesReplyProto> stream : streams) {
                CompletableFuture<String> result =
                        stream.reply
                                .thenApply(reply -> reply.getResult().name())
                                .applyToEither(
                                        stream.end.thenApply(Status::toString), first -> first);
                assertThat(result.get(30, TimeUnit.SECONDS)).isEqualTo("SUCCESS");
            }
        }
    }

    @Test
    void heartbeatDoesNotCommitTheFirstEntryOfADeposedLeader() throws Exception {
        append(entries(1, configuration(1, 0, 0, 1, 2)));
        append(entries(2).toBuilder().setLeaderCommit(0).build());
        assertThat(voter.metadata().view().committedIndex()).isEqualTo(-1);
        append(entries(2, configuration(2, 0, 0, 1, 2)));
    }

    /**
     * An election timer would close the group for good, because this node is not among its voters.
     */
    @Test
    void startsNoElectionTimerBeforeItsLogNamesItAsAVoter() throws Exception {
        append(entries(1, configuration(1, 0, 0, 2)).toBuilder().setInitializing(false).build());
        assertThat(takesPartInElections()).isFalse();
        append(
                entries(1, configuration(1, 0, 0, 2), configuration(1, 1, 0, 1, 2)).toBuilder()
                        .setInitializing(false)
                        .build());
        assertThat(takesPartInElections()).isTrue();
    }

    @Test
    void acceptsNoSnapshotForAShardUntilItHasStarted() throws Exception {
        RaftGroupIdProto.Builder shard =
                RaftGroupIdProto.newBuilder().setId(RaftNames.shardId("cluster", 0).toByteString());
        InstallSnapshotRequestProto snapshot =
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(headerFor(NEW_DISK).toBuilder().setRaftGroupId(shard))
                        .setLeaderTerm(1)
                        .setSnapshotChunk(SnapshotChunkProto.newBuilder().setRequestId("snapshot"))
                        .build();
        Status.Code unknown = send(snapshot);

        // Loading this state holds up the start, after Ratis has registered the group.
        Path restored = FirstState.of(directory, FirstState.nameOfShard(0));
        Files.createDirectories(restored.getParent());
        ShardSnapshotFile.write(restored, ShardImage.EMPTY);
        FutureTask<RatisShard> opening = new FutureTask<>(() -> voter.openShard(0, List.of()));
        new Thread(opening).start();
        assertThat(shardStarting.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(send(snapshot)).isEqualTo(Status.Code.UNAVAILABLE).isEqualTo(unknown);

        shardMayStart.countDown();
        opening.get(30, TimeUnit.SECONDS);
        assertThat(send(snapshot)).isEqualTo(Status.Code.OK);
    }

    private Status.Code send(InstallSnapshotRequestProto snapshot) throws Exception {
        Outcome<InstallSnapshotReplyProto> outcome = new Outcome<>();
        leader.installSnapshot(outcome).onNext(snapshot);
        return outcome.end
                .applyToEither(outcome.reply.thenApply(reply -> Status.OK), Status::getCode)
                .get(30, TimeUnit.SECONDS);
    }

    private boolean takesPartInElections() throws Exception {
        Outcome<RequestVoteReplyProto> outcome = new Outcome<>();
        leader.requestVote(
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(headerFor(NEW_DISK))
                        .setPreVote(true)
                        .build(),
                outcome);
        return outcome.end.get(30, TimeUnit.SECONDS).isOk();
    }

    private void append(AppendEntriesRequestProto request) throws Exception {
        Outcome<AppendEntriesReplyProto> outcome = new Outcome<>();
        StreamObserver<AppendEntriesRequestProto> stream = leader.appendEntries(outcome);
        stream.onNext(request);
        assertThat(outcome.reply.get(30, TimeUnit.SECONDS).getServerReply().getSuccess()).isTrue();
        // Ratis can respond before the guard has finished with the append. The stream ends later.
        stream.onCompleted();
        assertThat(outcome.end.get(30, TimeUnit.SECONDS).isOk()).isTrue();
    }

    private List<Integer> voterIds() {
        return voter.metadata().membership().voters().stream().map(Voter::nodeId).toList();
    }

    static AppendEntriesRequestProto entries(long term, LogEntryProto... entries) {
        return heartbeat(NEW_DISK, term).toBuilder()
                .setLeaderCommit(-1)
                .addAllEntries(List.of(entries))
                .build();
    }

    static LogEntryProto configuration(long term, long index, int... nodeIds) {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        for (int id : nodeIds) {
            Voter member = new Voter(id, new UUID(2, id), "127.0.0.1", 0);
            voters.addPeers(RaftNames.peer(member).getRaftPeerProto());
        }
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(voters)
                .build();
    }

    private <R> void assertRejected(Consumer<StreamObserver<R>> call) throws Exception {
        Outcome<R> outcome = new Outcome<>();
        call.accept(outcome);
        Status status = outcome.end.get(30, TimeUnit.SECONDS);
        assertThat(status.getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(status.getDescription()).contains(OLD_DISK.toString(), NEW_DISK.toString());
        assertThat(outcome.reply).isNotDone();
    }

    private static AppendEntriesRequestProto heartbeat(UUID disk, long term) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(headerFor(disk))
                .setLeaderTerm(term)
                .setInitializing(true)
                .build();
    }

    private static RaftRpcRequestProto headerFor(UUID disk) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftNames.peerId(0, new UUID(1, 0)).toByteString())
                .setReplyId(RaftNames.peerId(1, disk).toByteString())
                .setRaftGroupId(
                        RaftGroupIdProto.newBuilder()
                                .setId(RaftNames.groupId("cluster").toByteString()))
                .build();
    }

    private final class SlowShard extends RatisQuorumIT.NoEvents implements ShardEvents {

        @Override
        public void onApplied(ShardImage image) {
            shardStarting.countDown();
            eventually("the shard may start", () -> shardMayStart.getCount() == 0);
        }
    }

    private static final class Outcome<R> implements StreamObserver<R> {

        private final CompletableFuture<R> reply = new CompletableFuture<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onNext(R value) {
            reply.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }
}
