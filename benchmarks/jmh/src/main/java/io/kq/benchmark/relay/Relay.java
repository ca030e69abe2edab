package io.kq.benchmark.relay;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Relays TCP connections to a server. It counts the bytes that the server sends, and can delay
 * requests or hang. Any thread.
 */
public final class Relay implements AutoCloseable {

    private static final int BUFFER_BYTES = 128 << 10;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final String host;
    private final int port;
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong cpuNanos = new AtomicLong();
    private volatile Duration delay = Duration.ZERO;

    /** Guarded by this object's lock, as is {@link #heldCount}. */
    private boolean hanging;

    private int heldCount;

    /** Runs before some bytes are forwarded. */
    private interface Observer {
        void onRead(int length) throws InterruptedException;
    }

    public Relay(String host, int port) throws IOException {
        this.host = host;
        this.port = port;
        start(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** The bytes that the server has sent since the last call. */
    public long takeBytes() {
        return received.getAndSet(0);
    }

    /** What the relay itself has used. */
    public Duration cpuTime() {
        return Duration.ofNanos(cpuNanos.get());
    }

    /**
     * Delays each request once, whatever its size. A request is what a client sends first on a
     * connection or after a response, as in HTTP/1.1.
     */
    public void delayRequests(Duration duration) {
        delay = duration;
    }

    /** Forwards nothing until {@link #resume}. Connections stay open, and new ones are accepted. */
    public synchronized void hang() {
        hanging = true;
    }

    public synchronized void resume() {
        hanging = false;
        notifyAll();
    }

    /** How many requests and responses wait for {@link #resume}. */
    public synchronized int heldCount() {
        return heldCount;
    }

    private synchronized void awaitResume() throws InterruptedException {
        heldCount++;
        while (hanging) {
            wait();
        }
        heldCount--;
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try (listener) {
            while (true) {
                connect(listener.accept(), new Socket(host, port));
            }
        } catch (IOException e) {
            // Closed, or the server is gone: the client reports the refused connection.
        }
    }

    private void connect(Socket client, Socket server) {
        AtomicBoolean betweenRequests = new AtomicBoolean(true);
        Observer requests =
                length -> {
                    if (betweenRequests.getAndSet(false) && !delay.isZero()) {
                        Thread.sleep(delay.toMillis());
                    }
                };
        Observer responses =
                length -> {
                    betweenRequests.set(true);
                    received.addAndGet(length);
                };
        start(() -> copy(client, server, requests));
        start(() -> copy(server, client, responses));
    }

    private void copy(Socket from, Socket to, Observer observer) {
        byte[] buffer = new byte[BUFFER_BYTES];
        long countedNanos = 0;
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                observer.onRead(length);
                awaitResume();
                to.getOutputStream().write(buffer, 0, length);
                long usedNanos = threads.getCurrentThreadCpuTime();
                cpuNanos.addAndGet(usedNanos - countedNanos);
                countedNanos = usedNanos;
            }
        } catch (IOException e) {
            // Either end closed the connection.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        resume();
    }
}
