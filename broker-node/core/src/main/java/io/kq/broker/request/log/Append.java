package io.kq.broker.request.log;

import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One batch that a producer wants appended. It gets exactly one outcome.
 *
 * @param batch must stay valid until the turn of its {@link BatchAppender} ends
 * @param timeoutNanos how long the acknowledgement may take
 * @param transaction authorized; null unless the batch is transactional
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
         * Decides about a sequence above 0 from a producer of which the log has no batch.
         *
         * @param gap the log's rejection
         * @return empty to append the batch anyway
         */
        default Optional<RejectedException> judgeFirstBatch(
                RejectedException gap, int leaderEpoch) {
            return Optional.of(gap);
        }
    }
}
