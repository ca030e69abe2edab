package io.kq.broker.net;

import io.kq.protocol.rpc.netty.OtherProtocol;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells Kafka connections from all others on the client listeners. A Kafka request begins with its
 * size, which kq keeps below 256 MiB, so its first byte is below 0x10. HTTP/2 begins with 'P' and
 * TLS with 0x16. Any thread.
 */
public final class KafkaDetection {

    private static final int FIRST_BYTE_LIMIT = 0x10;

    private final boolean enabled;
    private volatile @Nullable Service service;

    private record Service(KafkaAcceptor acceptor, BooleanSupplier ready) {}

    /**
     * Serves no Kafka connection until {@link #serve} is called.
     *
     * @param enabled false: every connection is gRPC's
     */
    public KafkaDetection(boolean enabled) {
        this.enabled = enabled;
    }

    /**
     * Hands Kafka connections to {@code acceptor} whenever the node is ready. Until then they are
     * {@linkplain HeldConnection held}, so that no client gets incomplete metadata.
     */
    public void serve(KafkaAcceptor acceptor, BooleanSupplier ready) {
        service = new Service(acceptor, ready);
    }

    /** What shares a listener with gRPC; empty if the Kafka protocol is turned off. */
    public Optional<OtherProtocol> on(String listenerName) {
        return enabled ? Optional.of(new OnListener(listenerName)) : Optional.empty();
    }

    private final class OnListener implements OtherProtocol {

        private final String name;

        OnListener(String name) {
            this.name = name;
        }

        @Override
        public boolean claims(byte first) {
            return first >= 0 && first < FIRST_BYTE_LIMIT;
        }

        @Override
        public void adopt(Channel connection) {
            if (!handOver(connection)) {
                connection.pipeline().addLast(new HeldConnection(() -> handOver(connection)));
            }
        }

        private boolean handOver(Channel connection) {
            Service current = service;
            if (current == null || !current.ready().getAsBoolean()) {
                return false;
            }
            current.acceptor().accept(connection, name);
            return true;
        }
    }
}
