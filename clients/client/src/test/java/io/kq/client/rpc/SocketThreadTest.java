package io.kq.client.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.SocketThread.Destination;
import io.kq.protocol.rpc.netty.TransportSettings;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nobody is connected to: a channel is made before its connection. */
class SocketThreadTest {

    private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);
    private static final Destination PLAIN = new Destination(NODE, Optional.empty());

    private final SocketThread thread =
            SocketThread.make("test", Transport.NIO, TransportSettings.defaults());

    @AfterEach
    void end() {
        thread.end();
    }

    private <T> T onThread(Callable<T> work) throws Exception {
        return thread.loop().submit(work).get();
    }

    private ManagedChannel channel() throws Exception {
        return onThread(() -> thread.channel(PLAIN));
    }

    private void heard(long brokerEpoch, boolean fenced) throws Exception {
        onThread(() -> {
            thread.heard(NODE, brokerEpoch, fenced);
            return true;
        });
    }

    @Test
    void connectionsEndWithTheProcessThatTheClusterGaveUp() throws Exception {
        heard(1, false);
        ManagedChannel before = channel();
        heard(1, true);
        assertThat(before.isShutdown()).isTrue();
        assertThat(channel()).isNotSameAs(before);
    }

    @Test
    void connectionsToItsSuccessorStay() throws Exception {
        heard(1, false);
        heard(1, true);
        ManagedChannel successor = channel();
        heard(2, true);
        heard(2, false);
        heard(2, false);
        assertThat(channel()).isSameAs(successor);
        assertThat(successor.isShutdown()).isFalse();
    }

    @Test
    void connectionsEndWhereOnlyTheSuccessorWasHeardOf() throws Exception {
        heard(1, false);
        ManagedChannel before = channel();
        heard(2, false);
        assertThat(before.isShutdown()).isTrue();
    }
}
