package io.kq.protocol.rpc.netty;

import java.net.SocketAddress;
import java.util.Optional;

/** Decides which connections a server has, before anything is read from them. Any event loop. */
public interface ConnectionGate {

    /** For a port without limits. */
    ConnectionGate ADMIT_ALL =
            new ConnectionGate() {
                @Override
                public Optional<String> admit(SocketAddress from) {
                    return Optional.empty();
                }

                @Override
                public void closed(SocketAddress from) {}
            };

    /**
     * Lets a connection in; {@link #closed} follows once it is gone.
     *
     * @return why not, for a person at the other end; empty: it is in
     */
    Optional<String> admit(SocketAddress from);

    /** One that was let in is gone. */
    void closed(SocketAddress from);

    /**
     * Counts a new connection, before {@link #admit}.
     *
     * @return how long it waits, during which the server accepts no other
     */
    default long acceptDelayNanos() {
        return 0;
    }

    /** How long a connection that {@link #admit} has rejected waits to be told so. */
    default long rejectionDelayNanos(SocketAddress from) {
        return 0;
    }
}
