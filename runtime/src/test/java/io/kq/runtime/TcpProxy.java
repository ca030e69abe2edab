package io.kq.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A free loopback port in front of another one. It can hold, delay, lose and record bytes, and
 * never reorders them. Requests are the bytes to the target, and responses those from it. Any
 * thread.
 */
public final class TcpProxy implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int BUFFER_BYTES = 16 * 1024;

    private final ServerSocket server;
    private final int targetPort;
    private final ThreadFactory threads = Threads.named("tcp-proxy");
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    private volatile Duration delay = Duration.ZERO;
    private volatile long requestBytesMax = Long.MAX_VALUE;
    private volatile @Nullable Recording recording;

    // All guarded by this.
    private boolean cut;
    private long held;
    private @Nullable String muteTrigger;

    /** The bytes that the proxy has read, on all connections. */
    public record Recording(ByteArrayOutputStream requests, ByteArrayOutputStream responses) {}

    public TcpProxy(int targetPort) {
        this.targetPort = targetPort;
        try {
            server = new ServerSocket(0, 0, LOOPBACK);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.newThread(this::accept).start();
    }

    public int port() {
        return server.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    /** Holds all bytes and new connections until {@link #heal}. Neither end is told. */
    public synchronized void cut() {
        cut = true;
    }

    public synchronized void heal() {
        cut = false;
        notifyAll();
    }

    /** How many reads and connections a cut has held so far. */
    public synchronized long held() {
        return held;
    }

    /** Sets the delay in each direction. */
    public void delay(Duration oneWay) {
        delay = oneWay;
    }

    /** Nothing passes the open connections any more, not even a close. New connections work. */
    public void forgetAll() {
        connections.forEach(connection -> connection.forgotten = true);
    }

    /** The next connection with this text in one read of its requests loses all later responses. */
    public synchronized void loseResponsesAfter(String text) {
        muteTrigger = text;
    }

    /** Each new connection loses its requests after this many bytes, and stays open. */
    public void truncateRequests(long bytes) {
        requestBytesMax = bytes;
    }

    /** Closes the open connections, and cancels {@link #loseResponsesAfter}. */
    public synchronized void resetAll() {
        muteTrigger = null;
        connections.forEach(Connection::close);
    }

    public Recording startRecording() {
        Recording started = new Recording(new ByteArrayOutputStream(), new ByteArrayOutputStream());
        recording = started;
        return started;
    }

    @Override
    public void close() {
        closeUnchecked(server);
        resetAll();
        heal();
    }

    private void accept() {
        try {
            while (true) {
                Connection connection = new Connection(server.accept());
                connections.add(connection);
                threads.newThread(connection::run).start();
            }
        } catch (IOException closed) {
            // A connection may have arrived during the close.
            resetAll();
        }
    }

    private synchronized void awaitHeal() throws IOException {
        if (cut) {
            held++;
        }
        while (cut) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
    }

    private synchronized boolean firesMuteTrigger(byte[] request) {
        if (muteTrigger == null || !new String(request, ISO_8859_1).contains(muteTrigger)) {
            return false;
        }
        muteTrigger = null;
        return true;
    }

    private static void closeUnchecked(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Connection {
        private final Socket client;
        private final Socket target = new Socket();
        private long requestBytesLeft = requestBytesMax;
        private volatile boolean forgotten;
        private volatile boolean muted;

        Connection(Socket client) {
            this.client = client;
        }

        void run() {
            try {
                awaitHeal();
                target.connect(new InetSocketAddress(LOOPBACK, targetPort));
                target.setTcpNoDelay(true);
                client.setTcpNoDelay(true);
            } catch (IOException targetIsDown) {
                close();
                return;
            }
            threads.newThread(() -> copy(target, client, this::filterResponse)).start();
            copy(client, target, this::filterRequest);
        }

        private byte[] filterRequest(byte[] bytes) {
            if (recording != null) {
                recording.requests().writeBytes(bytes);
            }
            if (firesMuteTrigger(bytes)) {
                muted = true;
            }
            int passed = (int) Math.min(bytes.length, requestBytesLeft);
            requestBytesLeft -= passed;
            return Arrays.copyOf(bytes, passed);
        }

        private byte[] filterResponse(byte[] bytes) {
            if (recording != null) {
                recording.responses().writeBytes(bytes);
            }
            return muted ? new byte[0] : bytes;
        }

        private void copy(Socket from, Socket to, UnaryOperator<byte[]> filter) {
            DelayLine line = new DelayLine();
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                InputStream in = from.getInputStream();
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    awaitHeal();
                    byte[] bytes = filter.apply(Arrays.copyOf(buffer, count));
                    if (!forgotten) {
                        line.run(delay, () -> write(to, bytes));
                    }
                }
            } catch (IOException reset) {
                // The other end sees an orderly close.
            }
            if (!forgotten) {
                line.run(delay, this::close);
            }
            line.finish();
        }

        private void write(Socket to, byte[] bytes) {
            try {
                to.getOutputStream().write(bytes);
            } catch (IOException gone) {
                // That socket's reader closes the connection, after the bytes that it has read.
            }
        }

        void close() {
            connections.remove(this);
            closeUnchecked(client);
            closeUnchecked(target);
        }
    }

    /** Runs the steps of one direction in order. Their delays overlap, as on a wire. */
    private static final class DelayLine {
        private final ExecutorService thread = Threads.single("tcp-proxy-delay");
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        void run(Duration delay, Runnable step) {
            if (delay.isZero()) {
                // On the reader's thread, so that a slow receiver slows the sender.
                last.join();
                step.run();
                return;
            }
            long dueNanos = System.nanoTime() + delay.toNanos();
            last = CompletableFuture.runAsync(() -> runAt(dueNanos, step), thread);
        }

        private static void runAt(long dueNanos, Runnable step) {
            while (dueNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            step.run();
        }

        void finish() {
            thread.shutdown();
        }
    }
}
