package io.kq.broker;

import io.kq.broker.config.HostPort;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;

/** Finds a free port for a listener that must know its own before it opens it. */
final class FreePort {

    private FreePort() {}

    /**
     * The same address, with port 0 replaced by a free port. Until the node stops, a socket that is
     * bound but does not listen keeps the kernel from assigning that port again, for example to
     * another listener of this node. Linux lets the listener share it with that socket. Where a
     * kernel does not, the port is merely free now.
     */
    static HostPort reserve(HostPort listener, StopSequence stop) {
        if (listener.port() != 0) {
            return listener;
        }
        Socket holder = new Socket();
        stop.add(Stage.REST, "reserved port", holder);
        try {
            holder.bind(new InetSocketAddress(InetAddress.getByName(listener.host()), 0));
            // After the bind, which could otherwise share the port of another holder.
            holder.setReuseAddress(true);
            HostPort reserved = listener.withPort(holder.getLocalPort());
            if (!canListenOn(holder.getLocalSocketAddress())) {
                holder.close();
            }
            return reserved;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean canListenOn(SocketAddress address) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
            return true;
        } catch (SocketException e) {
            return false;
        }
    }
}
