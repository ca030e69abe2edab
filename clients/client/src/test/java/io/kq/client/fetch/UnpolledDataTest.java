package io.kq.client.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeRoutes;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What has come and nobody has polled yet. */
class UnpolledDataTest {

    private static final int PARTITIONS = 3;
    private static final int BATCHES = 2_000;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final SimulatedReads reads =
            new SimulatedReads(clock, loop, RandomSource.seeded(1), PARTITIONS);
    private final RecordPoller poller = poller();

    private RecordPoller poller() {
        ClusterView view =
                new ClusterView(
                        loop,
                        clock,
                        reads,
                        topic -> new CompletableFuture<>(),
                        List.of(SimulatedReads.address(0)));
        var unused = view.topic(SimulatedReads.TOPIC, Duration.ofSeconds(5));
        run(50);
        return new RecordPoller(
                loop,
                clock,
                new FetchSettings(
                        65_536, 200_000, FetchSettings.Reset.NONE, Duration.ofSeconds(10)),
                new RecordPoller.Ports(view, new NodeRoutes(view, clock), reads, reads));
    }

    private void run(int millis) {
        for (int i = 0; i < millis; i++) {
            loop.runDue();
            clock.advance(Duration.ofMillis(1));
        }
        loop.runDue();
    }

    private void assignAll() {
        Map<TopicPartition, Long> from = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            for (int i = 0; i < BATCHES; i++) {
                reads.append(partition, 20);
            }
            from.put(new TopicPartition(SimulatedReads.TOPIC, partition), 0L);
        }
        poller.assign(from);
        run(100);
    }

    @Test
    void growsNoFurtherWhenConnectionsAreLostAgainAndAgain() {
        assignAll();
        int atFirst = reads.lentCount();
        assertThat(atFirst).isPositive();
        for (int i = 0; i < 20; i++) {
            reads.breakAll();
            run(600);
        }
        assertThat(reads.lentCount()).isLessThan(2 * atFirst);
    }

    @Test
    void recordThatThereWasNoMemoryForComesWithTheNextPoll() {
        assignAll();
        List<String> offered = new ArrayList<>();
        RecordPoller.RecordVisitor failsAtTheThird =
                (partition, one) -> {
                    offered.add(partition + "@" + one.offset());
                    if (offered.size() == 3) {
                        throw new OutOfMemoryError();
                    }
                };
        assertThatCode(() -> poller.poll(Duration.ZERO, failsAtTheThird))
                .doesNotThrowAnyException();
        poller.poll(Duration.ZERO, failsAtTheThird);
        assertThat(offered.get(3)).isEqualTo(offered.get(2));
    }

    @Test
    void errorInTheMiddleOfAPollComesAfterTheRecordsBeforeItAndSkipsNone() {
        assignAll();
        Error noCodec = new UnsatisfiedLinkError();
        List<String> offered = new ArrayList<>();
        RecordPoller.RecordVisitor failsAtTheThird =
                (partition, one) -> {
                    offered.add(partition + "@" + one.offset());
                    if (offered.size() == 3) {
                        throw noCodec;
                    }
                };

        assertThatCode(() -> poller.poll(Duration.ZERO, failsAtTheThird))
                .doesNotThrowAnyException();
        assertThatCode(() -> poller.poll(Duration.ZERO, failsAtTheThird)).isSameAs(noCodec);
        poller.poll(Duration.ZERO, failsAtTheThird);

        assertThat(offered.get(3)).isEqualTo(offered.get(2));
    }

    @Test
    void isFollowedByTheRestOnceItIsPolled() {
        assignAll();
        reads.breakAll();
        run(600);
        AtomicLong polled = new AtomicLong();
        for (int i = 0; i < 5_000; i++) {
            poller.poll(Duration.ZERO, (partition, one) -> polled.incrementAndGet());
            run(1);
        }
        long all = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            all += reads.log(partition).visible.size();
        }
        assertThat(polled).hasValue(all);
    }
}
