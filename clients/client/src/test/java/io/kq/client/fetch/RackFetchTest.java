package io.kq.client.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.NodeRoutes;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer in rack b reads partition 0, which node 0 leads. The test answers for the nodes. */
class RackFetchTest {

    private static final TopicPartition PARTITION = new TopicPartition(SimulatedReads.TOPIC, 0);

    private record Asked(String what, int id, FetchLink.Listener listener) {}

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final SimulatedReads cluster =
            new SimulatedReads(clock, loop, RandomSource.seeded(1), 1);
    private final List<Asked> asked = new ArrayList<>();
    private final Set<NodeAddress> unreachable = new HashSet<>();
    private RecordPoller poller;

    @BeforeEach
    void subscribe() {
        ClusterView view =
                new ClusterView(
                        loop,
                        clock,
                        cluster,
                        topic -> new CompletableFuture<>(),
                        List.of(SimulatedReads.address(0)));
        poller =
                new RecordPoller(
                        loop,
                        clock,
                        new FetchSettings(
                                1 << 16,
                                1 << 20,
                                FetchSettings.Reset.NONE,
                                Duration.ofSeconds(10),
                                "b"),
                        new RecordPoller.Ports(
                                view, new NodeRoutes(view, clock), this::open, cluster));
        var known = view.topic(SimulatedReads.TOPIC, Duration.ofSeconds(5));
        run(50);
        assertThat(known).isCompleted();
        poller.assign(Map.of(PARTITION, 7L));
        assertThat(after(10)).isEqualTo("node0 from 7 in rack b");
    }

    private FetchLink open(NodeAddress node, FetchLink.Listener listener) {
        loop.submit(
                unreachable.contains(node)
                        ? () -> listener.onClosed(false, error(ErrorCode.UNREACHABLE))
                        : listener::onReady);
        return new FetchLink() {
            @Override
            public void subscribe(
                    int id, TopicPartition partition, UUID topicId, ReadPosition from) {
                subscribe(id, partition, topicId, from, "");
            }

            @Override
            public void subscribe(
                    int id,
                    TopicPartition partition,
                    UUID topicId,
                    ReadPosition from,
                    String rack) {
                String where = rack.isEmpty() ? "" : " in rack " + rack;
                asked.add(new Asked(node.host() + " from " + from.offset() + where, id, listener));
            }

            @Override
            public void unsubscribe(int subscriptionId) {}

            @Override
            public void grant(long bytes) {}

            @Override
            public void close() {}
        };
    }

    private static RejectedException error(ErrorCode code) {
        return new RejectedException(code, code.name());
    }

    private void run(int millis) {
        for (int i = 0; i < millis; i++) {
            loop.runDue();
            clock.advance(Duration.ofMillis(1));
        }
    }

    private Asked last() {
        return asked.get(asked.size() - 1);
    }

    /** The latest subscription after some time. */
    private String after(int millis) {
        run(millis);
        return last().what();
    }

    private void refuse(RejectedException why) {
        last().listener().onRefused(last().id(), why);
    }

    private void redirect() {
        refuse(error(ErrorCode.NOT_LEADER).with("replica_id", "1"));
    }

    @Test
    void continuesAtTheLeaderWhereAFailedFollowerEndedAndAsksAgainLater() {
        redirect();
        assertThat(after(10)).isEqualTo("node1 from 7 in rack b");
        last().listener()
                .onFetched(
                        new FetchLink.Fetched(
                                last().id(), 9, FetchedBatches.onHeap(ByteBuffer.allocate(0))));

        refuse(error(ErrorCode.NOT_LEADER));

        assertThat(after(10)).isEqualTo("node0 from 9");
        assertThat(after(1_000)).isEqualTo("node0 from 9 in rack b");
    }

    @Test
    void letsOnlyTheLeaderJudgeItsPosition() {
        redirect();
        run(10);

        refuse(error(ErrorCode.OFFSET_OUT_OF_RANGE));

        assertThat(after(10)).isEqualTo("node0 from 7");
        poller.poll(Duration.ZERO, (partition, record) -> {});
        assertThat(poller.position(PARTITION)).isEqualTo(7);
    }

    @Test
    void staysAtTheLeaderForLongerEachTimeItCannotReachTheFollower() {
        unreachable.add(SimulatedReads.address(1));
        for (int pause = 1_000; pause <= 4_000; pause *= 2) {
            redirect();
            assertThat(after(pause - 10)).isEqualTo("node0 from 7");
            assertThat(after(30)).isEqualTo("node0 from 7 in rack b");
        }
    }

    @Test
    void asksANewLeaderForItsChoice() {
        redirect();
        run(10);

        cluster.moveLeader(0, 2);

        assertThat(after(20)).isEqualTo("node2 from 7 in rack b");
    }

    @Test
    void asksAnyNodeForAPartitionWithoutALeader() {
        cluster.moveLeader(0, -1);
        run(20);

        poller.seek(PARTITION, 3);

        assertThat(after(10)).isEqualTo("node0 from 3");
    }
}
