package io.kq.broker.admin;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What meters want to know of the partitions of this node. Any thread; never blocks. */
public interface HostedPartitions {

    /**
     * How many records each follower of a partition lacks, by node id; empty: it is not led here.
     */
    Optional<Map<Integer, Long>> lags(TopicIdPartition partition);

    /**
     * Where the committed records of a partition end, without trailing markers; empty: it is not
     * led here, or not known yet.
     */
    OptionalLong readableEnd(TopicIdPartition partition);

    /** The high watermark; empty whenever {@link #readableEnd} is. */
    OptionalLong highWatermark(TopicIdPartition partition);

    /** The log start offset of the replica here; 0 if there is none. */
    long logStartOffset(TopicIdPartition partition);

    /** How many offsets the last stable offset is below the high watermark; 0 if not led here. */
    long stableLag(TopicIdPartition partition);

    /**
     * When the record at {@code offset} was written, by its producer's clock and to the batch;
     * empty: it is not led here, or not in the page cache.
     */
    OptionalLong timestampMillis(TopicIdPartition partition, long offset);

    /** Bytes of the replica here, 0 if there is none. */
    long sizeBytes(TopicIdPartition partition);

    /** Those of a registry. */
    static HostedPartitions of(PartitionRegistry registry) {
        return new RegistryPartitions(registry);
    }
}
