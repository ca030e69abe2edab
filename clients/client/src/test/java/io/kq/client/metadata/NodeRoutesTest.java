package io.kq.client.metadata;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeRoutesTest {

    private static final NodeAddress A = new NodeAddress("a", 9092);
    private static final NodeAddress B = new NodeAddress("b", 9092);

    private final ManualClock clock = new ManualClock();
    private MetadataFeed.@Nullable Listener feedListener;

    private NodeRoutes routes(NodeAddress... bootstrap) {
        return routes((node, topics, listener) -> () -> {}, bootstrap);
    }

    private NodeRoutes routes(MetadataFeed feed, NodeAddress... bootstrap) {
        ManualEventLoop loop = new ManualEventLoop(clock);
        ClusterView view =
                new ClusterView(
                        loop, clock, feed, topic -> new CompletableFuture<>(), List.of(bootstrap));
        view.start();
        loop.runDue();
        return new NodeRoutes(view, clock);
    }

    /** Node 0 is at A, node 1 at B, whose metadata the client follows. */
    private NodeRoutes routesToTwoNodes() {
        ClusterSnapshot cluster =
                ClusterSnapshot.of("c", 1, Map.of(0, A, 1, B), List.of(), List.of());
        MetadataFeed answers =
                (node, topics, listener) -> {
                    feedListener = listener;
                    return () -> {};
                };
        NodeRoutes routes = routes(answers, B);
        requireNonNull(feedListener).onSnapshot(cluster);
        return routes;
    }

    @Test
    void goesByAnotherNodeWhileAConnectionIsLongInComing() {
        NodeRoutes routes = routesToTwoNodes();
        routes.connecting(A);
        clock.advance(Duration.ofMillis(249));
        assertThat(routes.to(0)).isEqualTo(A);
        clock.advance(Duration.ofMillis(1));
        assertThat(routes.to(0)).isEqualTo(B);
        routes.ready(A);
        assertThat(routes.to(0)).isEqualTo(A);
    }

    @Test
    void waitsForAConnectionIfNoOtherNodeAnswers() {
        NodeRoutes routes = routes(A, B);
        routes.connecting(A);
        clock.advance(Duration.ofSeconds(1));
        assertThat(routes.to(0)).isEqualTo(A);
    }

    @Test
    void triesALoneAddressAgainWithinASecondHoweverOftenItFailed() {
        NodeRoutes routes = routes(A);
        for (int i = 0; i < 20; i++) {
            routes.failed(A);
            assertThat(routes.to(0)).isNull();
            clock.advance(Duration.ofSeconds(1));
            assertThat(routes.to(0)).isEqualTo(A);
        }
    }

    @Test
    void leavesAnAddressAloneForLongerEachTimeWhileAnotherOneAnswers() {
        NodeRoutes routes = routes(A, B);
        for (int i = 0; i < 20; i++) {
            routes.failed(A);
        }
        clock.advance(Duration.ofSeconds(119));
        assertThat(routes.to(0)).isEqualTo(B);
        clock.advance(Duration.ofSeconds(1));
        assertThat(routes.to(0)).isEqualTo(A);
    }

    @Test
    void triesAllAddressesInTurnsWhenNoneAnswers() {
        NodeRoutes routes = routes(A, B);
        for (int i = 0; i < 20; i++) {
            routes.failed(A);
            routes.failed(B);
        }
        assertThat(routes.to(0)).isNull();
        clock.advance(Duration.ofSeconds(1));
        assertThat(routes.to(0)).isEqualTo(A);
        routes.failed(A);
        assertThat(routes.to(0)).isEqualTo(B);
    }

    @Test
    void usesAnAddressAtOnceThatAnsweredAfterItsFailures() {
        NodeRoutes routes = routes(A);
        routes.failed(A);
        routes.connected(A);
        assertThat(routes.to(0)).isEqualTo(A);
    }
}
