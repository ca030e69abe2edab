package io.kq.broker.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HttpPortCloseTest {

    /** Netty leaves connections open if its loop is told to stop in the middle of an iteration. */
    @Test
    void closingEndsIdleConnections() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (int round = 0; round < 200; round++) {
            HttpPort port =
                    HttpPort.open(
                            new InetSocketAddress(loopback, 0),
                            Optional.empty(),
                            HttpLimits.of(100, Duration.ofMinutes(10), 0, Clock.system()),
                            call -> call.answer(200, Map.of(), new byte[0]));
            try (Socket client = new Socket(loopback, port.port())) {
                client.setSoTimeout(20_000);
                client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
                assertThat(client.getInputStream().read()).isEqualTo('H');
                port.close();
                assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                        .as("round %d", round)
                        .endsWith("\r\n\r\n");
            }
        }
    }
}
