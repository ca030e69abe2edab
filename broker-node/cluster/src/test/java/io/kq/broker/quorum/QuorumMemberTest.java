package io.kq.broker.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.NodeIdentity;
import io.kq.broker.birth.VoterDirectory;
import io.kq.broker.config.HostPort;
import io.kq.broker.move.StaleEndpoints;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataRelay;
import io.kq.metadata.MetadataSource.Controller;
import io.kq.metadata.MetadataSource.ControllerSubscriber;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 0 is removed from the voters 0 and 1. It remains a broker, which needs current metadata. */
class QuorumMemberTest {

    private static final String CLUSTER = "cluster";
    private static final Controller CONTROLLER = new Controller(1, 2);

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final MetadataRelay relay = new MetadataRelay((where, cause) -> faults.add(cause));
    private final List<String> events = new ArrayList<>();
    private final List<ControllerSubscriber> raftSubscribers = new ArrayList<>();

    private boolean neededByShards;
    private QuorumMember member;

    @BeforeEach
    void startAsVoter(@TempDir Path directory) throws IOException {
        NodeIdentity identity =
                new NodeIdentity(
                        new IdentityFile(directory),
                        DirectoryIdentity.fresh(0, voter(0).directoryId())
                                .in(CLUSTER, List.of(voter(0), voter(1)), 1));
        Neighbours neighbours =
                new Neighbours(
                        identity,
                        relay,
                        StaleEndpoints.open(directory, CLUSTER),
                        List.of(),
                        proxy(VoterDirectory.class, (self, method, args) -> unexpected(method)));
        member =
                new QuorumMember(
                        new QuorumMember.Place(
                                identity,
                                directory.resolve("raft"),
                                Optional.of(voter(0).raftAddress())),
                        relay,
                        as -> proxy(MetadataQuorum.class, this::callRaft),
                        neighbours,
                        loop,
                        clock,
                        RandomSource.seeded(1));
        member.begin();
        raftSubscribers.forEach(subscriber -> subscriber.onController(CONTROLLER));
    }

    @AfterEach
    void stop() {
        relay.close();
        assertThat(faults).isEmpty();
    }

    @Test
    void followsAFeedBeforeItsRaftServerCloses() {
        run();

        assertThat(remove()).isCompletedWithValue(true);

        assertThat(events).containsExactly("feed opened", "raft closed");
    }

    @Test
    void followsAFeedWhileTheShardsStillNeedItsVote() {
        run();
        neededByShards = true;

        assertThat(remove()).isCompletedWithValue(false);
        assertThat(events).containsExactly("feed opened");

        neededByShards = false;
        clock.advance(Duration.ofSeconds(1));
        loop.runDue();

        assertThat(events).containsExactly("feed opened", "raft closed");
        assertThat(member.quorum()).isEmpty();
    }

    @Test
    void keepsTheControllerWhenItsRemovedRaftServerLosesTheLeader() {
        run();
        neededByShards = true;
        assertThat(remove()).isCompletedWithValue(false);

        Controller none = new Controller(-1, CONTROLLER.term());
        raftSubscribers.forEach(subscriber -> subscriber.onController(none));

        assertThat(relay.controller()).isEqualTo(CONTROLLER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followsOneFeedIfItIsRemovedWhileItStarts(boolean needed) {
        neededByShards = needed;
        assertThat(remove()).isCompletedWithValue(!needed);

        run();

        assertThat(events).containsOnlyOnce("feed opened");
    }

    @Test
    void doesNotOfferTheRaftLogThatItIsAboutToDelete() {
        run();
        neededByShards = true;
        assertThat(remove()).isCompletedWithValue(false);

        var prepared = member.prepare(CLUSTER, CONTROLLER.term());
        loop.runDue();

        assertThatThrownBy(() -> prepared.getNow(null))
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.QUORUM_CHANGE_IN_PROGRESS));
    }

    private void run() {
        var _ = member.run(Feed::new);
        loop.runDue();
    }

    private CompletableFuture<Boolean> remove() {
        CompletableFuture<Boolean> left =
                member.leave(CLUSTER, CONTROLLER.term(), List.of(voter(1)), 2);
        loop.runDue();
        return left;
    }

    private @Nullable Object callRaft(Object self, Method method, Object[] args) {
        return switch (method.getName()) {
            case "subscribe", "giveShardsAway" -> null;
            case "subscribeController" -> {
                raftSubscribers.add((ControllerSubscriber) args[0]);
                yield null;
            }
            case "abandon" -> events.add("raft closed");
            case "controller" -> CONTROLLER;
            case "isAlive" -> true;
            case "isNeededByShards" -> neededByShards;
            case "status" -> new MetadataQuorum.Status(1, CONTROLLER.term(), 0, List.of());
            default -> unexpected(method);
        };
    }

    private static Object unexpected(Method method) {
        throw new AssertionError("unexpected call of " + method.getName());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Voter voter(int id) {
        HostPort node = new HostPort("node-" + id, 9094);
        return new Voter(id, new UUID(1, id), node.withPort(9093), node);
    }

    private final class Feed implements QuorumMember.Following {

        Feed() {
            events.add("feed opened");
        }

        @Override
        public CompletableFuture<Void> caughtUp() {
            return new CompletableFuture<>();
        }

        @Override
        public void close() {
            events.add("feed closed");
        }
    }
}
