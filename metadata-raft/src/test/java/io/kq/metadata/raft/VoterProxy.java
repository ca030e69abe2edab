package io.kq.metadata.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.runtime.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The network in front of a voter's Raft port. It can delay and lose bytes. */
final class VoterProxy implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int targetPort;
    private final ThreadFactory threads = Threads.named("proxy");
    private final ScheduledExecutorService deliveries = Threads.scheduler("proxy-deliveries");
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Queue<Delivery> pending = new ConcurrentLinkedQueue<>();
    private volatile Duration delay = Duration.ZERO;

    /** Connections of an earlier generation are forgotten. */
    private final AtomicInteger generation = new AtomicInteger();

    private volatile Predicate<String> trigger = request -> false;

    /** The callers' sockets that get no more responses. */
    private final Set<Socket> muted = ConcurrentHashMap.newKeySet();

    VoterProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        threads.newThread(this::accept).start();
    }

    int port() {
        return server.getLocalPort();
    }

    /** Sets the delay in each direction. */
    void delay(Duration oneWay) {
        delay = oneWay;
    }

    /** Nothing passes the open connections any more, and neither end is told. */
    void forgetAll() {
        generation.incrementAndGet();
    }

    /** The next connection that carries this text to the voter loses all responses from then on. */
    void loseResponsesAfter(String text) {
        trigger = request -> request.contains(text);
    }

    /** Closes the open connections, and lets new ones work. */
    void resetAll() throws IOException {
        trigger = request -> false;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void accept() {
        try {
            while (true) {
                connect(server.accept());
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void connect(Socket caller) throws IOException {
        sockets.add(caller);
        Socket target;
        try {
            target = new Socket(server.getInetAddress(), targetPort);
        } catch (IOException voterIsDown) {
            caller.close();
            return;
        }
        sockets.add(target);
        caller.setTcpNoDelay(true);
        target.setTcpNoDelay(true);
        int born = generation.get();
        threads.newThread(() -> pass(caller, target, born)).start();
        threads.newThread(() -> pass(target, caller, born)).start();
    }

    private void pass(Socket from, Socket to, int born) {
        byte[] buffer = new byte[8192];
        try {
            for (int n = 0; n >= 0; n = from.getInputStream().read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, n);
                if (to.getPort() == targetPort && trigger.test(new String(bytes, ISO_8859_1))) {
                    trigger = request -> false;
                    muted.add(from);
                }
                if (!muted.contains(to)) {
                    deliver(born, () -> to.getOutputStream().write(bytes));
                }
            }
        } catch (IOException reset) {
            // The other end learns of it like of an orderly close.
        }
        deliver(born, to::close);
    }

    private interface Delivery {
        void run() throws IOException;
    }

    private void deliver(int born, Delivery delivery) {
        if (born != generation.get()) {
            return;
        }
        pending.add(delivery);
        try {
            // Each timer takes the oldest delivery, so a shorter delay reorders nothing.
            var unused =
                    deliveries.schedule(
                            () -> {
                                pending.remove().run();
                                return null;
                            },
                            delay.toNanos(),
                            TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            // The test is over.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        deliveries.shutdownNow();
        resetAll();
    }
}
