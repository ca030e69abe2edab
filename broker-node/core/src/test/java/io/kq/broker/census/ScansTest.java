package io.kq.broker.census;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ScansTest {

    @Test
    void onlyASmallClusterIsScannedOnTheCallingThread() {
        Queue<Runnable> queued = new ArrayDeque<>();
        Scans scans = new Scans(queued::add);
        HandMadeMetadata metadata = new HandMadeMetadata();

        metadata.topic("a", Map.of(), new int[Scans.INLINE_PARTITIONS_MAX]);
        assertThat(scans.runIfLarge(metadata.image(), () -> "small")).isCompletedWithValue("small");

        metadata.topic("b", Map.of(), 0);
        CompletableFuture<String> large = scans.runIfLarge(metadata.image(), () -> "large");
        assertThat(large).isNotDone();
        queued.remove().run();
        assertThat(large).isCompletedWithValue("large");
    }

    @Test
    void aFullQueueRejectsAScanAsOverloaded() {
        Scans scans =
                new Scans(task -> {
                    throw new RejectedExecutionException();
                });

        assertThatThrownBy(() -> scans.run(() -> "never").join())
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error -> assertThat(error.code()).isEqualTo(ErrorCode.OVERLOADED));
    }
}
