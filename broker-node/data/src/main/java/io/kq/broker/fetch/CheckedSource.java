package io.kq.broker.fetch;

import io.kq.broker.stream.CreditedSource;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A source that is opened once something is known that takes its time to find out. The check is run
 * on a background thread, all else by the session's drain.
 */
final class CheckedSource implements CreditedSource, Runnable {

    /** What became of the check. */
    private record Outcome(@Nullable RejectedException refusal) {}

    private final Runnable check;
    private final Supplier<CreditedSource> opener;
    private final Runnable wake;
    private volatile @Nullable Outcome outcome;
    private volatile boolean closed;

    /** Of the drain. */
    private @Nullable CreditedSource source;

    /**
     * A source that gives nothing before it was {@link #run}.
     *
     * @param check blocking; throws {@link RejectedException} why the subscription is to end
     * @param wake run when it is done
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
        // Of a bug only this thread's handler hears: the reader asks again.
        Outcome result =
                new Outcome(new RejectedException(ErrorCode.NOT_READY, "the log was not read"));
        try {
            check.run();
            result = new Outcome(null);
        } catch (RejectedException refusal) {
            result = new Outcome(refusal);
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
            if (known.refusal() != null) {
                throw known.refusal();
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
