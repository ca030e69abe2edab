package io.kq.broker.request.log;

import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A producer's batch that is to be appended. Its listener receives exactly one outcome.
 *
 * @param batch must stay valid until {@link BatchAppender#end} returns
 * @param timeoutNanos how long the acknowledgement may take
 * @param transaction the authorized transaction; null unless the batch is transactional
 */
public record Append(
        BatchBytes batch,
        Acks acks,
        long timeoutNanos,
        Listener listener,
        @Nullable TransactionClaim transaction) {

    /** Receives the outcome. Any thread, never under a lock; must not block. */
    public interface Listener extends AckListener {

        /** The batch was rejected. If the rejection is indefinite, it may be in the log anyway. */
        void onRejected(RejectedException rejection);

        /** The batch was appended with acks=0, so no acknowledgement follows. */
        void onAppendedWithoutAck();

        /**
         * Decides whether to accept a batch with a sequence above 0 from a producer that has no
         * batch in the log.
         *
         * @param gap the log's rejection of that sequence
         * @return the error for the producer, or empty to append the batch anyway
         */
        default Optional<RejectedException> checkFirstSequence(
                RejectedException gap, int leaderEpoch) {
            return Optional.of(gap);
        }
    }
}
