package io.kq.client.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * All timers and decisions of one client, on the thread that drives its sockets: what arrives is
 * handled where it was read, without a hand-off. That thread may be other clients' too.
 */
public final class ClientLoop implements EventLoop {

    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    private static final ReaderThreads<SocketThread> READERS =
            new ReaderThreads<>(
                    Runtime.getRuntime().availableProcessors(),
                    () ->
                            SocketThread.make(
                                    "kq-reader", Transport.NATIVE, TransportSettings.defaults()),
                    SocketThread::end);

    private final FaultHandler faults;
    private final SocketThread sockets;
    private final Consumer<SocketThread> giveBack;
    private final io.netty.channel.EventLoop thread;

    /** Not given yet, each under a key of its own: see {@link #awaited}. */
    private final Map<Object, CompletableFuture<?>> answers = new ConcurrentHashMap<>();

    private final AtomicBoolean closed = new AtomicBoolean();

    /** From then on no task begins. */
    private volatile boolean ended;

    private ClientLoop(SocketThread sockets, Consumer<SocketThread> giveBack, FaultHandler faults) {
        this.faults = faults;
        this.sockets = sockets;
        this.giveBack = giveBack;
        this.thread = sockets.loop();
    }

    /** On a daemon thread of its own. */
    public static ClientLoop start(
            String name, Transport transport, TransportSettings settings, FaultHandler faults) {
        return new ClientLoop(
                SocketThread.make(name, transport, settings), SocketThread::end, faults);
    }

    /**
     * For a client that only reads: on a daemon thread, and over connections, that it may share
     * with others of this process. What a node does not take from one of them would hold up all: no
     * producer is on it.
     */
    public static ClientLoop ofReader(FaultHandler faults) {
        return new ClientLoop(READERS.take(), READERS::giveBack, faults);
    }

    SocketThread sockets() {
        return sockets;
    }

    @Override
    public void submit(Runnable task) {
        try {
            thread.execute(guarded(task));
        } catch (RejectedExecutionException closedBefore) {
            // Dropped by contract: the loop has ended.
        }
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
        try {
            Future<?> timer = thread.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> timer.cancel(false);
        } catch (RejectedExecutionException closedBefore) {
            return () -> {};
        }
    }

    /**
     * Has {@code answer}, which tasks of this loop are to give, fail when the loop ends before:
     * what it drops then would leave somebody waiting for ever. Any thread.
     *
     * @return the same one
     */
    public <T> CompletableFuture<T> awaited(CompletableFuture<T> answer) {
        if (!answer.isDone()) {
            Object key = new Object();
            answers.put(key, answer);
            var unused = answer.whenComplete((given, failure) -> answers.remove(key));
            if (closed.get()) {
                fail(answer);
            }
        }
        return answer;
    }

    private void failAnswers() {
        answers.values().forEach(ClientLoop::fail);
    }

    private static void fail(CompletableFuture<?> answer) {
        answer.completeExceptionally(
                new RejectedException(ErrorCode.NOT_READY, "the client is closed").indefinite());
    }

    /**
     * Runs {@code task} now if this is the loop's thread, also after its end: what still arrives
     * has to be let go. Else later on it.
     */
    void run(Runnable task) {
        if (isCurrent()) {
            runNow(task);
        } else {
            submit(task);
        }
    }

    @Override
    public boolean isCurrent() {
        return thread.inEventLoop();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<Void> over = new CompletableFuture<>();
        thread.execute(() -> {
            ended = true;
            failAnswers();
            over.complete(null);
        });
        if (!isCurrent()) {
            over.completeOnTimeout(null, CLOSE_MAX.toMillis(), TimeUnit.MILLISECONDS).join();
            failAnswers(); // also while somebody's callback holds up the thread
        }
        giveBack.accept(sockets);
    }

    private Runnable guarded(Runnable task) {
        return () -> {
            if (!ended) {
                runNow(task);
            }
        };
    }

    private void runNow(Runnable task) {
        try {
            task.run();
        } catch (Throwable bug) {
            faults.onFault("event loop " + Thread.currentThread().getName(), bug);
        }
    }
}
