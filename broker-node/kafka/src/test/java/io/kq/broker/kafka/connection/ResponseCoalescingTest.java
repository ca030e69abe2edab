package io.kq.broker.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ResponseCoalescingTest {

    @Test
    void requestsThatCompleteTogetherShareAFlush() {
        try (TestServer server = new TestServer()) {
            TestClient client = server.connect();
            AtomicInteger flushes = new AtomicInteger();
            client.channel()
                    .pipeline()
                    .addFirst(
                            new ChannelOutboundHandlerAdapter() {
                                @Override
                                public void flush(ChannelHandlerContext ctx) {
                                    flushes.incrementAndGet();
                                    ctx.flush();
                                }
                            });
            for (int i = 0; i < 3; i++) {
                client.sendProduce(100);
            }

            client.channel()
                    .eventLoop()
                    .execute(() -> server.calls.forEach(TestServer.Call::respond));

            assertThat(client.correlationIds()).containsExactly(0, 1, 2);
            assertThat(flushes).hasValue(1);
        }
    }
}
