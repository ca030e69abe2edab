package io.kq.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KafkaDetectionTest {

    private static final long RETRIES =
            HeldConnection.TIMEOUT.dividedBy(HeldConnection.RETRY_INTERVAL);

    private final KafkaDetection detection = new KafkaDetection(true);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ByteBuf request = Unpooled.copyInt(1);
    private final List<String> accepted = new ArrayList<>();
    private boolean ready;

    @BeforeEach
    void connectToAStartingNode() {
        channel.freezeTime();
        detection.on("client").orElseThrow().adopt(channel);
        channel.writeInbound(request);
        detection.serve((connection, listener) -> accepted.add(listener), () -> ready);
    }

    @Test
    void connectionIsServedOnceTheNodeIsReady() {
        ByteBuf next = Unpooled.copyInt(2);
        channel.writeInbound(next);
        retry(RETRIES - 1);
        assertThat(channel.inboundMessages()).isEmpty();
        assertThat(channel.config().isAutoRead()).isFalse();

        ready = true;
        retry(RETRIES);

        assertThat(accepted).containsExactly("client");
        assertThat(channel.inboundMessages()).containsExactly(request, next);
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void connectionIsClosedIfTheNodeDoesNotBecomeReady() {
        retry(RETRIES);

        assertThat(channel.isOpen()).isFalse();
        assertThat(accepted).isEmpty();
        assertThat(request.refCnt()).isZero();
    }

    @Test
    void requestOfAClosedConnectionIsDropped() {
        var _ = channel.pipeline().close();
        ready = true;
        retry(1);

        assertThat(accepted).isEmpty();
        assertThat(request.refCnt()).isZero();
    }

    private void retry(long times) {
        for (long i = 0; i < times; i++) {
            channel.advanceTimeBy(HeldConnection.RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
    }
}
