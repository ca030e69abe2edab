package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogSurvey;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogSurveysTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final MetadataImage image =
            Images.with(Images.withBrokers(1), Images.topic(Images.TOPIC, "orders", 1, 1));
    private final ControllerPorts silentBroker =
            new ControllerPorts(
                    loop,
                    clock,
                    RandomSource.seeded(1),
                    batch -> new CompletableFuture<>(),
                    () -> image,
                    OptionalLong::empty,
                    broker -> new CompletableFuture<>(),
                    (ReportingProbe) (broker, replicas) -> new CompletableFuture<>(),
                    StoreHeap.UNLIMITED);

    @ParameterizedTest
    @CsvSource({"100, 1000", "500, 1000", "10000, 20000"})
    void waitsForABrokerAsLongAsVotersWaitForTheirLeader(long electionMillis, long waitMillis) {
        ControllerConfig config =
                ControllerConfig.DEFAULT.withElectionTimeout(Duration.ofMillis(electionMillis));
        List<LogSurvey> finished = new ArrayList<>();
        new LogSurveys(silentBroker, config.commitStall())
                .make(List.of(new TopicIdPartition(Images.TOPIC, 0)), image, finished::addAll);

        clock.advance(Duration.ofMillis(waitMillis - 1));
        loop.runDue();
        assertThat(finished).isEmpty();

        clock.advance(Duration.ofMillis(1));
        loop.runDue();
        assertThat(finished).hasSize(1);
    }
}
