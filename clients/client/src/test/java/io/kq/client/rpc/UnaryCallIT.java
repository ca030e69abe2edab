package io.kq.client.rpc;

import static io.kq.runtime.Eventually.eventually;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TopicDescription;
import io.kq.client.fake.FakeCluster;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import io.kq.runtime.RandomSource;
import io.kq.runtime.TcpProxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UnaryCallIT {

    private static final Duration HELD_UP = UnaryCall.SEARCH_MAX.plusSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(50);

    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final ClientLoop loop =
            ClientLoop.start(
                    "held-up",
                    Transport.NIO,
                    TransportSettings.defaults(),
                    (where, bug) -> bugs.add(bug));

    @AfterEach
    void noTaskFailed() {
        loop.close();
        assertThat(bugs).isEmpty();
    }

    /** As a new process on a busy machine, whose thread loads the classes of gRPC for seconds. */
    @Test
    void aClientThatIsHeldUpForAWholeSearchStillFindsTheNodeThatAnswers() throws Exception {
        try (FakeCluster cluster = FakeCluster.start(4);
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            cluster.createTopic("t", 1);
            String refusing = "127.0.0.1:" + FreePorts.next();
            List<AdminCalls> clients =
                    List.of(
                            to(LONG, cluster.address(0)),
                            to(LONG, "127.0.0.1:" + silent.getLocalPort(), cluster.address(1)),
                            to(LONG, refusing, cluster.address(2)),
                            // Its first attempt has half of that, which is over when it goes on.
                            to(HELD_UP.multipliedBy(2), cluster.address(3), refusing));
            CompletableFuture<List<CompletableFuture<List<TopicDescription>>>> begun =
                    new CompletableFuture<>();

            loop.submit(() -> {
                begun.complete(clients.stream().map(AdminCalls::listTopics).toList());
                standStill(HELD_UP);
            });

            assertThat(begun.join()).allSatisfy(topics -> assertThat(topics.join()).hasSize(1));
        }
    }

    /** A node closes a connection whose handshake takes too long. */
    @Test
    void aClientThatIsHeldUpUntilTheNodeClosesItsHandshakeConnectsAgain() throws Exception {
        try (FakeCluster cluster = FakeCluster.start(1);
                TcpProxy proxy = new TcpProxy(URI.create("//" + cluster.address(0)).getPort())) {
            cluster.createTopic("t", 1);
            proxy.cut();
            var topics = to(LONG, proxy.address()).listTopics();
            eventually("the handshake has begun", () -> proxy.held() > 0);

            loop.submit(() -> {
                standStill(HELD_UP);
                proxy.resetAll();
                proxy.heal();
            });

            assertThat(topics.join()).hasSize(1);
        }
    }

    @Test
    void aClientThatIsHeldUpBetweenTwoRoundsStillFindsTheNode() throws Exception {
        try (FakeCluster cluster = FakeCluster.start(1)) {
            cluster.createTopic("t", 1);
            AdminCalls client = to(LONG, cluster.address(0));
            cluster.node(0).stop();
            var topics = client.listTopics();
            CompletableFuture<Void> isHeldUp = new CompletableFuture<>();
            CompletableFuture<Void> isUp = new CompletableFuture<>();

            loop.schedule(
                    Duration.ofMillis(500),
                    () -> {
                        isHeldUp.complete(null);
                        standStill(HELD_UP);
                        isUp.join();
                    });
            isHeldUp.join();
            cluster.node(0).start();
            isUp.complete(null);

            assertThat(topics.join()).hasSize(1);
        }
    }

    @Test
    void aNodeThatComesUpAfterAWholeSearchOfRefusalsByAnotherIsStillReached() throws Exception {
        try (FakeCluster cluster = FakeCluster.start(2)) {
            AdminCalls client = to(LONG, cluster.address(0), cluster.address(1));
            cluster.node(1).stop();
            cluster.node(0)
                    .refuseMutations(
                            Collections.nCopies(100, ErrorCode.NOT_READY)
                                    .toArray(ErrorCode[]::new));
            var created =
                    client.createTopic(new NewTopic("t", 1, 1, List.of(), Map.of(), false, false));

            // The pauses before the sixth try are longer than a search.
            eventually("refused six times", () -> cluster.node(0).mutations().size() >= 6);
            cluster.node(1).start();

            assertThat(created.join().created()).isTrue();
        }
    }

    /** The fault, not a wait for something: the timers that it makes late are Netty's own. */
    private static void standStill(Duration time) {
        new CompletableFuture<Void>().completeOnTimeout(null, time.toMillis(), MILLISECONDS).join();
    }

    private AdminCalls to(Duration timeout, String... addresses) {
        List<NodeAddress> nodes = NodeAddress.parseAll(List.of(addresses));
        NodeChannels channels = new NodeChannels(loop, "test", Optional.empty(), Credentials.NONE);
        return new AdminCalls(
                new UnaryCalls(loop, channels, Clock.system(), () -> nodes, timeout),
                RandomSource.secure());
    }
}
