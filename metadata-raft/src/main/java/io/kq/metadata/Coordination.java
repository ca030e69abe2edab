package io.kq.metadata;

import io.kq.metadata.completion.TransactionCounts;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.shard.ShardImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A voter's part in the coordination of consumer groups. Any thread. */
public interface Coordination {

    /**
     * This node's coordinator of a shard. It answers NOT_COORDINATOR while another node leads the
     * shard.
     *
     * @return empty while this node does not keep the shard
     */
    Optional<CoordinatorLoop> coordinator(int shard);

    /** What coordinators are asked to do. */
    GroupDecisions decisions();

    /** All shards that this node keeps, as far as they have come here. */
    List<KeptShard> shards();

    /** The Raft group of each shard that is open and running on this node, by shard number. */
    Map<Integer, MetadataQuorum.Status> shardStatuses();

    /**
     * Offsets of partitions that this node's coordinators have written down since the start. Of
     * what is committed for a partition between two entries of the log, only the last is.
     */
    long commitCount();

    /** What this node's transaction coordinators have done since the start. */
    TransactionCounts transactionCounts();

    /**
     * A shard on this node.
     *
     * @param coordinated whether this node leads it: of each shard at most one does
     */
    record KeptShard(ShardImage image, boolean coordinated) {}
}
