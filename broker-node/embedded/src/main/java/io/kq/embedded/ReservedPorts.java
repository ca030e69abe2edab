package io.kq.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Free loopback ports that stay a cluster's own while a node is down. Each is held by a socket that
 * is bound and does not listen: connections are refused, the kernel gives the port to nobody who
 * asks for a free one, and the node can still listen on it. Only Linux allows the last, so
 * elsewhere the ports are merely free when they are chosen.
 */
final class ReservedPorts implements AutoCloseable {

    static final String HOST = "127.0.0.1";

    private final List<Socket> holders = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    ReservedPorts(int count) {
        try {
            for (int i = 0; i < count; i++) {
                Socket holder = new Socket();
                holders.add(holder);
                holder.bind(new InetSocketAddress(InetAddress.getAllByName(HOST)[0], 0));
                // After the bind, which could otherwise share the port of another holder.
                holder.setReuseAddress(true);
                ports.add(holder.getLocalPort());
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("cannot reserve " + count + " ports: " + e, e);
        }
        if (!System.getProperty("os.name").equals("Linux")) {
            close();
        }
    }

    /** {@code host:port} */
    String address(int index) {
        return HOST + ":" + ports.get(index);
    }

    @Override
    public void close() {
        for (Socket holder : holders) {
            try {
                holder.close();
            } catch (IOException e) {
                // It has no connection, so there is nothing to lose.
            }
        }
    }
}
