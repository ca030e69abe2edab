package io.kq.benchmark.scale.observe;

import io.kq.client.metadata.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

/** Relays TCP connections to a node and counts the bytes that the node sends. */
final class CountingRelay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final NodeAddress node;
    private final AtomicLong received = new AtomicLong();

    CountingRelay(NodeAddress node) throws IOException {
        this.node = node;
        start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** The bytes since the last call. */
    long takeBytes() {
        return received.getAndSet(0);
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try (listener) {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(node.host(), node.port());
                start(() -> copy(client, server, new AtomicLong()));
                start(() -> copy(server, client, received));
            }
        } catch (IOException e) {
            // Closed, or the node is gone: the client reports the refused connection.
        }
    }

    private static void copy(Socket from, Socket to, AtomicLong count) {
        byte[] buffer = new byte[4096];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                count.addAndGet(length);
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException e) {
            // Either end closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
