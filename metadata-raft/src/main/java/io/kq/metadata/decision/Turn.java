package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.runtime.RandomSource;

/**
 * The context of one iteration of the controller's event loop, shared by all operations in its
 * batch: the time, the source of randomness and the batch's sequence number. Passing these in keeps
 * decisions deterministic. Used only on the controller's event loop.
 */
public final class Turn {

    /**
     * Limits name suggestions per batch. Finding one takes milliseconds, and one Kafka request can
     * name thousands of topics.
     */
    private static final int SUGGESTIONS_MAX = 2;

    private final long nowMillis;
    private final long batchSequence;
    private final RandomSource random;
    private int suggestionCount;

    public Turn(long nowMillis, long batchSequence, RandomSource random) {
        this.nowMillis = nowMillis;
        this.batchSequence = batchSequence;
        this.random = random;
    }

    /** The wall-clock time, sampled once for the batch. */
    public long nowMillis() {
        return nowMillis;
    }

    /** The sequence number of this batch, which is above that of every earlier batch. */
    public long batchSequence() {
        return batchSequence;
    }

    public RandomSource random() {
        return random;
    }

    /**
     * Adds the most similar topic name to a TOPIC_NOT_FOUND error, for the first few in a batch.
     */
    public RejectedException withSuggestion(RejectedException rejection, MetadataImage image) {
        String name = rejection.metadata().get("name");
        if (rejection.code() != ErrorCode.TOPIC_NOT_FOUND
                || name == null
                || suggestionCount == SUGGESTIONS_MAX) {
            return rejection;
        }
        suggestionCount++;
        return Suggestion.nearest(name, image.topics().keySet())
                .map(nearest -> rejection.with("suggestion", nearest))
                .orElse(rejection);
    }
}
