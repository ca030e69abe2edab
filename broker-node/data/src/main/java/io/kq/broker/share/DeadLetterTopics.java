package io.kq.broker.share;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Appends to dead-letter topics with the node's identity, on any node. Any thread; never blocks.
 */
@FunctionalInterface
public interface DeadLetterTopics {

    /** Makes one attempt, which completes when the batch is committed. */
    CompletableFuture<Void> append(
            ShareGroupConfig.DeadLetters target, int sourcePartition, ByteBuffer batch);
}
