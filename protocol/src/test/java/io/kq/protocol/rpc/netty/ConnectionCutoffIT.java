package io.kq.protocol.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionCutoffIT {
    private final EventLoopGroup acceptor = TunedTransport.eventLoops("accept", 1);
    private final EventLoopGroup worker = TunedTransport.eventLoops("work", 1);
    private final ConnectionCutoff cutoff = new ConnectionCutoff();

    @Test
    void endsAndRejectsConnectionsWhileTheirLoopIsStuck() throws IOException {
        assumeTrue(Epoll.isAvailable());
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        NettyServerBuilder builder =
                TunedTransport.server(NettyServerBuilder.forAddress(anyPort), worker)
                        .bossEventLoopGroup(acceptor);
        Server server = cutoff.install(builder, acceptor, ConnectionGate.ADMIT_ALL).build().start();
        CompletableFuture<Void> disk = new CompletableFuture<>();
        try (Socket established = connect(server)) {
            assertThat(established.getInputStream().read()).isNotNegative();
            worker.execute(disk::join);
            try (Socket unregistered = connect(server)) {
                cutoff.cut();
                assertThat(established.getInputStream().readAllBytes())
                        .as("the rest of the SETTINGS frame")
                        .isNotEmpty();
                assertThat(unregistered.getInputStream().read()).isNegative();
            }
            try (Socket rejected = connect(server)) {
                assertThat(rejected.getInputStream().read()).isNegative();
            }

            disk.complete(null);
            cutoff.restore();
            try (Socket served = connect(server)) {
                assertThat(served.getInputStream().read()).isNotNegative();
            }
        } finally {
            disk.complete(null);
            server.shutdownNow();
            Stream.of(acceptor, worker)
                    .forEach(loops ->
                            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly());
        }
    }

    private static Socket connect(Server server) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        socket.setSoTimeout(30_000);
        return socket;
    }
}
