package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.HostPort;
import io.kq.broker.feature.StopSequence;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class FreePortTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void portStaysInUseForTheKernelButItsListenerCanOpenIt() throws IOException {
        StopSequence stop = new StopSequence();
        try {
            HostPort reserved = FreePort.reserve(new HostPort("127.0.0.1", 0), stop);

            assertThatThrownBy(() -> listen(reserved, false)).isInstanceOf(BindException.class);
            listen(reserved, true);
        } finally {
            stop.run();
        }
    }

    private static void listen(HostPort address, boolean reuse) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(reuse);
            socket.bind(new InetSocketAddress(address.host(), address.port()));
        }
    }
}
