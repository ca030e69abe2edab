package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("heavy")
class NodeStopTest {

    @Test
    void waitsForTheDrainOnlyWhileAnotherNodeCanTakeOver() throws Exception {
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.broker(0, 9092, 1);
        metadata.broker(1, 9093, 1);
        CompletableFuture<Void> unanswered = new CompletableFuture<>();

        assertThat(NodeStop.awaitHandover(0, metadata, unanswered, Duration.ZERO)).isFalse();
        metadata.down(1);
        assertThat(NodeStop.awaitHandover(0, metadata, unanswered, Duration.ZERO)).isTrue();
    }
}
