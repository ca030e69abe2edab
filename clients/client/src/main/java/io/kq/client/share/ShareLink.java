package io.kq.client.share;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.EventLoop.Cancellable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One member's calls. Each is a single attempt at the most suitable node. Called on the loop, where
 * the futures also complete; they fail with a {@link RejectedException} that is not wrapped.
 */
public interface ShareLink {

    /** Opens the membership. Exactly one {@code onEnded} follows, unless it is cancelled. */
    Cancellable join(Runnable onJoined, Consumer<RejectedException> onEnded);

    /** Cancelling the future cancels the call. */
    CompletableFuture<Received> receive(int recordsMax, Duration wait);

    /** Applies all or none. */
    CompletableFuture<Void> acknowledge(
            TopicPartition partition, SortedMap<Long, Outcome> byOffset);

    /** What the member says about one delivery. */
    record Outcome(AcknowledgeType type, long receipt, OptionalInt retryDelayMillis) {}

    /**
     * The response to a receive.
     *
     * @param problem why some partitions could not be read
     */
    record Received(
            List<Acquired> records, Duration lockDuration, Optional<RejectedException> problem) {}

    /**
     * A record that was locked to the member.
     *
     * @param receipt tells the broker which delivery of the record an acknowledgement is for
     */
    record Acquired(
            TopicPartition partition,
            BatchRecord record,
            boolean logAppendTime,
            int deliveryCount,
            long receipt) {}
}
