package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.broker.config.HostPort;
import io.kq.broker.feature.StopSequence;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class FreePortTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void portStaysInUseForTheKernelButItsListenerCanOpenIt() throws IOException {
        assumeTrue(listenersShareBoundPorts(), "a sandbox's kernel can differ from Linux");
        StopSequence stop = new StopSequence();
        try {
            HostPort reserved = FreePort.reserve(new HostPort("127.0.0.1", 0), stop);

            assertThatThrownBy(() -> listen(reserved, false)).isInstanceOf(BindException.class);
            listen(reserved, true);
        } finally {
            stop.run();
        }
    }

    private static boolean listenersShareBoundPorts() throws IOException {
        try (Socket holder = new Socket()) {
            holder.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            holder.setReuseAddress(true);
            listen(new HostPort("127.0.0.1", holder.getLocalPort()), true);
            return true;
        } catch (BindException e) {
            return false;
        }
    }

    private static void listen(HostPort address, boolean reuse) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(reuse);
            socket.bind(new InetSocketAddress(address.host(), address.port()));
        }
    }
}
