package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadOptions;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The partition and position that a gRPC consumer fetches, in a subscription or a unary fetch.
 *
 * @param id chosen by the consumer to identify this target
 * @param offset the first offset to return
 * @param bytesMax the limit on the data in one response; a single larger batch is sent whole
 * @param topicId the id that the topic must have; null accepts any
 * @param leaderEpoch the latest leader epoch that the consumer knows. A leader with an older epoch
 *     rejects the fetch.
 * @param lastEpoch the leader epoch of the record before {@code offset}, or a later one. It is used
 *     to detect log divergence.
 */
public record FetchTarget(
        int id,
        String topic,
        int partition,
        long offset,
        Form form,
        int bytesMax,
        @Nullable UUID topicId,
        int leaderEpoch,
        int lastEpoch,
        Isolation isolation,
        ReadOptions options) {

    /** The value of an epoch that the consumer does not know. */
    public static final int NO_EPOCH = -1;

    /** Returns this target with {@link #bytesMax} capped at {@code limit}. */
    public FetchTarget atMost(int limit) {
        return new FetchTarget(
                id,
                topic,
                partition,
                offset,
                form,
                Math.min(bytesMax, limit),
                topicId,
                leaderEpoch,
                lastEpoch,
                isolation,
                options);
    }

    /** The format in which the consumer receives records. */
    public enum Form {
        /** Individual records, which the broker decompresses and decodes. */
        PLAIN,
        /** Whole batches as they are stored. */
        PACKED
    }
}
