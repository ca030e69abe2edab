package io.kq.broker.share;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.log.slice.EmptySlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a fetch got from one partition.
 *
 * @param slice whole batches, which the receiver closes. They were appended recently or are
 *     verified. The slice may have records that were not acquired, and an acquired offset may have
 *     no record.
 * @param acquired ascending; empty after a failure
 */
public record ShareRead(
        TopicIdPartition partition,
        LogSlice slice,
        List<AcquiredRange> acquired,
        @Nullable RejectedException failure) {

    public static ShareRead failed(TopicIdPartition partition, RejectedException failure) {
        return new ShareRead(partition, new EmptySlice(-1), List.of(), failure);
    }

    public long recordCount() {
        long count = 0;
        for (AcquiredRange range : acquired) {
            count += range.count();
        }
        return count;
    }
}
