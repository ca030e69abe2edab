package io.kq.broker.fetch;

import io.kq.broker.stream.CreditedSource;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A subscription's source that is opened only after a blocking check has passed, such as the check
 * for log divergence. The check runs on a background thread, in {@link #run}. The thread that
 * drains the fetch session (sends its ready records) calls all other methods.
 */
final class CheckedSource implements CreditedSource, Runnable {

    /** The result of the check. The rejection is null if it passed. */
    private record Outcome(@Nullable RejectedException rejection) {}

    private final Runnable check;
    private final Supplier<CreditedSource> opener;
    private final Runnable wake;
    private volatile @Nullable Outcome outcome;
    private volatile boolean closed;

    /** Null until it is opened. Confined to the thread that drains the session. */
    private @Nullable CreditedSource source;

    /**
     * Creates a source that sends nothing until {@link #run} has completed the check.
     *
     * @param check may block; throws a {@link RejectedException} to end the subscription
     * @param wake called when the check has completed
     */
    CheckedSource(Runnable check, Supplier<CreditedSource> opener, Runnable wake) {
        this.check = check;
        this.opener = opener;
        this.wake = wake;
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                checkOnce();
                return;
            } catch (RemoteMissException miss) {
                if (miss.await(this)) {
                    return;
                }
            }
        }
    }

    private void checkOnce() {
        // If the check throws an unexpected exception, that goes to this thread's handler, and the
        // consumer gets this retriable error.
        Outcome result =
                new Outcome(new RejectedException(ErrorCode.NOT_READY, "the log was not read"));
        try {
            check.run();
            result = new Outcome(null);
        } catch (RejectedException rejection) {
            result = new Outcome(rejection);
        } catch (RemoteMissException miss) {
            result = null;
            throw miss;
        } finally {
            if (result != null) {
                outcome = result;
                wake.run();
            }
        }
    }

    @Override
    public boolean hasNext() {
        return source == null ? outcome != null : source.hasNext();
    }

    @Override
    public long sendNext(long creditBytes) {
        if (source == null) {
            Outcome known = outcome;
            if (known == null) {
                return 0;
            }
            if (known.rejection() != null) {
                throw known.rejection();
            }
            source = opener.get();
        }
        return source.sendNext(creditBytes);
    }

    @Override
    public boolean isMidBatch() {
        return source != null && source.isMidBatch();
    }

    @Override
    public boolean isMidLargeBatch() {
        return source != null && source.isMidLargeBatch();
    }

    @Override
    public void pause() {
        if (source != null) {
            source.pause();
        }
    }

    @Override
    public void close() {
        closed = true;
        if (source != null) {
            source.close();
        }
    }
}
