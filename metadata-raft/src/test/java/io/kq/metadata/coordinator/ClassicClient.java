package io.kq.metadata.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A classic member of the group "g" that sends one request per call. Its name is its member id. */
final class ClassicClient {

    static final Duration SESSION = Duration.ofSeconds(10);
    static final Duration REBALANCE = Duration.ofSeconds(30);

    /** Long enough for the coordinator to notice a timer that has run out. */
    static final Duration TICKS = Duration.ofMillis(300);

    static final TopicIdPartition A0 = new TopicIdPartition(SimulatedShard.A, 0);

    private final SimulatedShard shard;
    final String name;
    String memberId = "";
    String instanceId = "";
    String protocolType = "consumer";
    List<Protocol> protocols;
    long retentionMillis;
    Timeouts timeouts = new Timeouts((int) SESSION.toMillis(), (int) REBALANCE.toMillis());
    Settings settings = new Settings(Duration.ZERO, 100);
    int version = 3;
    int generation = -1;
    CompletableFuture<JoinResponse> joined = new CompletableFuture<>();

    ClassicClient(SimulatedShard shard, String name) {
        this.shard = shard;
        this.name = name;
        this.protocols = List.of(new Protocol("range", bytes(name)));
    }

    static ClassicClient ofInstance(SimulatedShard shard, String name, String instanceId) {
        ClassicClient client = new ClassicClient(shard, name);
        client.instanceId = instanceId;
        client.version = 9;
        return client;
    }

    /** Brings the clients into a stable generation that the first one leads. */
    static void stabilize(ClassicClient... clients) {
        for (ClassicClient client : clients) {
            client.settings = new Settings(Duration.ofMillis(100), client.settings.membersMax());
            client.join();
        }
        clients[0].shard.pass(TICKS);
        for (ClassicClient client : clients) {
            assertThat(done(client.sync(clients)).error()).isEqualTo(GroupError.NONE);
        }
    }

    static ClassicGroup group(SimulatedShard shard) {
        return (ClassicGroup) shard.image.group("g").orElseThrow().group();
    }

    static OpaqueBytes bytes(String text) {
        return OpaqueBytes.of(text.getBytes(UTF_8));
    }

    static <T> T done(CompletableFuture<T> future) {
        assertThat(future).isCompleted();
        return future.join();
    }

    static RejectedException failure(CompletableFuture<?> future) {
        assertThat(future).isCompletedExceptionally();
        return (RejectedException) requireNonNull(catchThrowable(future::join).getCause());
    }

    ClassicClient supporting(String... names) {
        protocols = Stream.of(names).map(one -> new Protocol(one, bytes(name + one))).toList();
        return this;
    }

    /** Sends a join, whose response is {@link #joined}. */
    ClassicClient join() {
        ClassicMember member =
                new ClassicMember(memberId, instanceId, name, "host", timeouts, protocols);
        JoinRequest request =
                new JoinRequest("g", protocolType, member, name, version, "", settings);
        joined = shard.coordinator.classic().join(request);
        var _ =
                joined.thenAccept(response -> {
                    memberId = response.memberId();
                    generation = response.generation();
                });
        shard.loop.runDue();
        return this;
    }

    JoinResponse response() {
        return done(joined);
    }

    /** Assigns "for NAME" to each of {@code assigned}. */
    CompletableFuture<SyncResponse> sync(ClassicClient... assigned) {
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        Stream.of(assigned).forEach(one -> assignments.put(one.name, bytes("for " + one.name)));
        return sync(assignments, "");
    }

    CompletableFuture<SyncResponse> sync(Map<String, OpaqueBytes> assignments, String protocol) {
        SyncRequest request =
                new SyncRequest("g", identity(), generation, protocolType, protocol, assignments);
        return run(shard.coordinator.classic().sync(request));
    }

    GroupError heartbeat() {
        return done(run(shard.coordinator.classic().heartbeat("g", identity(), generation)));
    }

    /** Lets time pass, with a heartbeat every second. */
    void heartbeatFor(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 1_000) {
            var _ = heartbeat();
            shard.pass(Duration.ofMillis(Math.min(left, 1_000)));
        }
    }

    GroupError leave() {
        return done(run(shard.coordinator.classic().leave("g", List.of(identity())))).get(0);
    }

    GroupError commit(long offset) {
        return done(run(sendCommit(A0, offset))).error();
    }

    /** Does not run the loop, so that several requests can share a log entry. */
    CompletableFuture<CommitOutcome> sendCommit(TopicIdPartition partition, long offset) {
        Map<TopicIdPartition, Commit> commits = Map.of(partition, new Commit(offset, -1, ""));
        return shard.coordinator
                .classic()
                .commit("g", identity(), generation, commits, retentionMillis);
    }

    MemberIdentity identity() {
        return new MemberIdentity(memberId, instanceId);
    }

    private <T> CompletableFuture<T> run(CompletableFuture<T> request) {
        shard.loop.runDue();
        return request;
    }
}
