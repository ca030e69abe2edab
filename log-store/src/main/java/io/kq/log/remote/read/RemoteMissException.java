package io.kq.log.remote.read;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A read needs a download that has not finished. It is no failure: the caller reads again. */
public final class RemoteMissException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Predicate<Runnable> waiters;

    RemoteMissException(Predicate<Runnable> waiters) {
        super("the download has not finished", null, false, false);
        this.waiters = waiters;
    }

    /**
     * Has {@code wake} run once, on any thread, when the read should be repeated. That read may
     * miss again. An object that is passed several times runs once.
     *
     * @return false if it should be repeated now; {@code wake} then does not run
     */
    public boolean await(Runnable wake) {
        return waiters.test(wake);
    }

    /** Completes when the read should be repeated. */
    public CompletableFuture<Void> ready() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        if (!await(() -> ready.complete(null))) {
            ready.complete(null);
        }
        return ready;
    }
}
