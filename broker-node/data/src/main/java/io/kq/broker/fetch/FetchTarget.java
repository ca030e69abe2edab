package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadOptions;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a reader asks for.
 *
 * @param id the reader's own name for it
 * @param offset of the first record wanted
 * @param bytesMax largest data part of one answer; a single larger batch is sent whole
 * @param topicId null: any
 * @param leaderEpoch the newest that the reader knows of; a leader of an older one is not asked
 * @param lastEpoch of the record before {@code offset}, or a later one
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

    /** Of a reader that knows of no leader epoch. */
    public static final int NO_EPOCH = -1;

    /** The same with {@link #bytesMax} lowered to {@code limit}. */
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

    /** How the records are handed out. */
    public enum Form {
        /** One by one. */
        PLAIN,
        /** Whole batches as they are stored. */
        PACKED
    }
}
