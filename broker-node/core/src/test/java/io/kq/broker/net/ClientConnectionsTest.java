package io.kq.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientConnectionsTest {

    private final ClientConnections connections = new ClientConnections(5, 3, new ManualClock());

    private static InetSocketAddress from(String address, int port) {
        return new InetSocketAddress(address, port);
    }

    @Test
    void oneAddressCannotTakeAll() {
        for (int port = 1; port <= 3; port++) {
            assertThat(connections.admit(from("10.0.0.1", port))).isEmpty();
        }
        assertThat(connections.admit(from("10.0.0.1", 4)))
                .contains("too many connections from 10.0.0.1 (max.connections.per.ip=3)");
        assertThat(connections.admit(from("10.0.0.2", 1))).isEmpty();
        assertThat(connections.admit(from("10.0.0.3", 1))).isEmpty();
        assertThat(connections.admit(from("10.0.0.4", 1)))
                .contains("too many connections (max.connections=5)");
        assertThat(connections.count()).isEqualTo(5);
        assertThat(connections.refusedCount()).isEqualTo(2);
        connections.closed(from("10.0.0.1", 2));
        assertThat(connections.admit(from("10.0.0.1", 5))).isEmpty();
    }

    @Test
    void nothingIsLeftOfThoseThatWentOrWereNotLetIn() {
        List<InetSocketAddress> in = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            InetSocketAddress address = from("10.0." + i % 7 + ".1", i + 1);
            if (connections.admit(address).isEmpty()) {
                in.add(address);
            }
            if (i % 3 == 0 && !in.isEmpty()) {
                connections.closed(in.remove(0));
            }
        }
        in.forEach(connections::closed);
        assertThat(connections.count()).isZero();
        for (int port = 1; port <= 3; port++) {
            assertThat(connections.admit(from("10.0.0.1", port))).isEmpty();
        }
    }
}
