package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ImageWaitsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private Runnable earlierSubscriber = () -> {};

    @Test
    void aVersionIsDeliveredOnlyAfterEarlierSubscribersHaveReturned() throws Exception {
        List<CompletableFuture<Boolean>> deliveries = new ArrayList<>();
        AutoCloseable subscription = metadata.subscribe(delta -> earlierSubscriber.run());
        try (subscription;
                ImageWaits waits = new ImageWaits(metadata, timers)) {
            long version = metadata.image().index() + 1;
            earlierSubscriber =
                    () -> {
                        assertThat(waits.until(image -> image.index() >= version, TIMEOUT))
                                .isCompletedWithValue(true);
                        deliveries.add(waits.untilDelivered(version, TIMEOUT));
                        assertThat(deliveries.get(0)).isNotDone();
                    };

            metadata.broker(1, 9001, 1);

            assertThat(deliveries.get(0)).isCompletedWithValue(true);
            assertThat(waits.untilDelivered(version, TIMEOUT)).isCompletedWithValue(true);
        }
    }

    @Test
    void aVersionThatNeverArrivesTimesOut() {
        try (ImageWaits waits = new ImageWaits(metadata, timers)) {
            CompletableFuture<Boolean> delivery =
                    waits.untilDelivered(metadata.image().index() + 1, TIMEOUT);

            clock.advance(TIMEOUT);
            timers.runDue();

            assertThat(delivery).isCompletedWithValue(false);
        }
    }
}
