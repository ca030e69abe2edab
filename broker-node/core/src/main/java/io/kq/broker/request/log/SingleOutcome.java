package io.kq.broker.request.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes on only the first outcome of a batch. After an unexpected exception, a caller can then
 * reject batches without knowing which of them already have an outcome or will get one. Any thread.
 */
final class SingleOutcome implements Append.Listener {
    private final Append.Listener listener;
    private final AtomicBoolean pending = new AtomicBoolean(true);

    SingleOutcome(Append.Listener listener) {
        this.listener = listener;
    }

    @Override
    public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {
        if (pending.getAndSet(false)) {
            listener.onAcknowledged(outcome, logStartOffset);
        }
    }

    @Override
    public void onAppendedWithoutAck() {
        if (pending.getAndSet(false)) {
            listener.onAppendedWithoutAck();
        }
    }

    @Override
    public void onAbandoned(RejectedException reason) {
        if (pending.getAndSet(false)) {
            listener.onAbandoned(reason);
        }
    }

    @Override
    public void onRejected(RejectedException rejection) {
        if (pending.getAndSet(false)) {
            listener.onRejected(rejection);
        }
    }

    @Override
    public Optional<RejectedException> checkFirstSequence(RejectedException gap, int leaderEpoch) {
        return listener.checkFirstSequence(gap, leaderEpoch);
    }

    @Override
    public void onTurnEnd() {
        listener.onTurnEnd();
    }
}
