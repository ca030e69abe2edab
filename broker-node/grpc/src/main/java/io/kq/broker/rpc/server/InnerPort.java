package io.kq.broker.rpc.server;

import io.grpc.Channel;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.kq.broker.rpc.InProcessTls;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The services of the client port, for callers within this process. They are called without a
 * socket, and judged as all clients are. Calls run on the caller's thread.
 */
final class InnerPort implements AutoCloseable {

    private final Server server;
    private final ManagedChannel channel;

    /** Open from construction on. */
    InnerPort(HandlerRegistry services, ServerInterceptor guard) {
        String name = InProcessServerBuilder.generateName();
        try {
            server =
                    InProcessServerBuilder.forName(name)
                            .directExecutor()
                            .fallbackHandlerRegistry(services)
                            .intercept(new InProcessTls())
                            .intercept(guard)
                            .build()
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException("a name that was just made is taken", e);
        }
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    Channel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }
}
