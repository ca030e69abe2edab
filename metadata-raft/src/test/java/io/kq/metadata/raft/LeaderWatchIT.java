package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two followers, and the test as their leader, whose port refuses connections. No election timeout
 * passes during a test, so any election is one that a refusal started.
 */
class LeaderWatchIT {

    private static final String CLUSTER = "cluster";
    private static final int LEADER = 2;
    private static final long TERM = 1;

    @TempDir Path temporary;

    private final List<Voter> voters = new ArrayList<>();
    private final List<RatisQuorum> followers = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final AtomicInteger responses = new AtomicInteger();

    @BeforeEach
    void start() throws IOException {
        for (int id = 0; id <= LEADER; id++) {
            voters.add(new Voter(id, new UUID(121, id), "127.0.0.1", FreePorts.next()));
        }
        for (Voter voter : voters.subList(0, LEADER)) {
            Path directory = temporary.resolve("raft-" + voter.nodeId());
            followers.add(
                    RatisQuorum.start(
                            CLUSTER,
                            voter.nodeId(),
                            voter.directoryId(),
                            RaftConfig.of(voters, directory, voter.host(), voter.port())
                                    .withElectionTimeout(Duration.ofMinutes(10)),
                            new RatisQuorumIT.NoEvents(),
                            shard -> {
                                throw new IllegalStateException("no shard");
                            },
                            (where, cause) -> {
                                throw new IllegalStateException(where, cause);
                            }));
            lead(voter.nodeId());
        }
    }

    @AfterEach
    void stop() {
        followers.forEach(RatisQuorum::abandon);
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void followersElectASuccessorInOneTermWithoutATimeout() {
        int first = firstSuccessor();
        disconnect(1 - first);
        disconnect(first);

        eventually("a successor", () -> group(first).readyTerm().isPresent());
        assertThat(group(first).readyTerm()).hasValue(TERM + 1);
    }

    @Test
    void followerThatAloneIsRefusedDeposesNobody() {
        int first = firstSuccessor();
        disconnect(first);
        eventually("its pre-vote is rejected", () -> electionsEnded(first) > 0);

        assertThat(group(1 - first).view().leaderId()).isEqualTo(LEADER);
        lead(first);
        for (int id = 0; id < LEADER; id++) {
            assertThat(group(id).view().leaderId()).isEqualTo(LEADER);
            assertThat(group(id).view().term()).isEqualTo(TERM);
        }
    }

    /** As Ratis counts them. */
    private long electionsEnded(int id) {
        return MetricRegistries.global().getMetricRegistries().stream()
                .filter(meters -> meters.getMetricRegistryInfo().getPrefix().startsWith(name(id)))
                .map(meters -> ((RatisMetricRegistryImpl) meters).getDropWizardMetricRegistry())
                .flatMap(meters -> meters.getTimers().entrySet().stream())
                .filter(timer -> timer.getKey().endsWith("electionTime"))
                .mapToLong(timer -> timer.getValue().getCount())
                .sum();
    }

    private RatisGroup group(int id) {
        return followers.get(id).metadata();
    }

    private int firstSuccessor() {
        List<String> names = List.of(name(0), name(1));
        int rotation = RaftNames.groupId(CLUSTER).getUuid().hashCode();
        return Succession.of(TERM, name(0), names, rotation, Duration.ZERO).rank() == 0 ? 0 : 1;
    }

    private String name(int id) {
        return RaftNames.peer(voters.get(id)).getId().toString();
    }

    private void disconnect(int id) {
        channels.get(id).shutdownNow();
        eventually("it drops the leader", () -> group(id).view().leaderId() != LEADER);
    }

    /** Opens a stream to a follower, and sends one heartbeat. */
    private void lead(int id) {
        Voter follower = voters.get(id);
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(follower.host(), follower.port())
                        .usePlaintext()
                        .build();
        channels.add(channel);
        RaftRpcRequestProto.Builder header =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftNames.peer(voters.get(LEADER)).getId().toByteString())
                        .setReplyId(RaftNames.peer(follower).getId().toByteString())
                        .setRaftGroupId(
                                RaftGroupIdProto.newBuilder()
                                        .setId(RaftNames.groupId(CLUSTER).toByteString()));
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new Responses())
                .onNext(
                        AppendEntriesRequestProto.newBuilder()
                                .setServerRequest(header)
                                .setLeaderTerm(TERM)
                                .build());
        eventually("it responds", () -> responses.get() == channels.size());
    }

    private final class Responses implements StreamObserver<AppendEntriesReplyProto> {
        @Override
        public void onNext(AppendEntriesReplyProto reply) {
            responses.incrementAndGet();
        }

        @Override
        public void onError(Throwable disconnected) {}

        @Override
        public void onCompleted() {}
    }
}
