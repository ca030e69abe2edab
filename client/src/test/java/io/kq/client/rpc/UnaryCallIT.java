package io.kq.client.rpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.fake.FakeCluster;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UnaryCallIT {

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
        try (FakeCluster cluster = FakeCluster.start(2);
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            cluster.createTopic("t", 1);
            AdminCalls first = to(cluster.address(0));
            AdminCalls second = to("127.0.0.1:" + silent.getLocalPort(), cluster.address(1));
            CompletableFuture<List<CompletableFuture<?>>> begun = new CompletableFuture<>();

            loop.submit(
                    () -> {
                        begun.complete(List.of(first.listTopics(), second.listTopics()));
                        standStill(UnaryCall.SEARCH_MAX);
                    });

            for (CompletableFuture<?> topics : begun.join()) {
                assertThat((List<?>) topics.join()).hasSize(1);
            }
        }
    }

    /** The fault, not a wait for something: the timers that it makes late are Netty's own. */
    private static void standStill(Duration time) {
        new CompletableFuture<Void>().completeOnTimeout(null, time.toMillis(), MILLISECONDS).join();
    }

    private AdminCalls to(String... addresses) {
        List<NodeAddress> nodes = NodeAddress.parseAll(List.of(addresses));
        NodeChannels channels = new NodeChannels(loop, "test", Optional.empty(), Credentials.NONE);
        return new AdminCalls(
                new UnaryCalls(loop, channels, Clock.system(), () -> nodes, Duration.ofSeconds(50)),
                RandomSource.secure());
    }
}
