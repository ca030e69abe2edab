package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.files.CheckpointStore;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.partition.isr.IsrProposals;
import io.kq.runtime.ThreadSource;

/**
 * The dependencies of a {@link PartitionRegistry}: other nodes, checkpoint files and threads.
 *
 * @param leaders the replication streams to the leaders that this node follows
 * @param controller sends ISR proposals to the controller
 * @param core the state machine of this node's leaders, with its lag limits
 * @param memories saves high watermarks across restarts
 * @param history saves the position in the metadata across restarts
 * @param tiers for the replicas of tiered topics
 * @param threads creates the registry's event loop and file threads
 */
public record PartitionDependencies(
        LeaderLinks leaders,
        IsrProposals controller,
        LeaderCore core,
        CheckpointStore memories,
        DiskHistory history,
        TierLinks tiers,
        ThreadSource threads) {

    /** Creates dependencies that save no metadata position. */
    public PartitionDependencies(
            LeaderLinks leaders,
            IsrProposals controller,
            LeaderCore core,
            CheckpointStore memories,
            TierLinks tiers,
            ThreadSource threads) {
        this(leaders, controller, core, memories, DiskHistory.NONE, tiers, threads);
    }

    /** Creates dependencies that use system threads and save no metadata position. */
    public PartitionDependencies(
            LeaderLinks leaders,
            IsrProposals controller,
            LeaderCore core,
            CheckpointStore memories,
            TierLinks tiers) {
        this(leaders, controller, core, memories, tiers, ThreadSource.SYSTEM);
    }

    /** Creates dependencies without tiered storage. */
    public PartitionDependencies(
            LeaderLinks leaders,
            IsrProposals controller,
            LeaderCore core,
            CheckpointStore memories) {
        this(leaders, controller, core, memories, TierLinks.NONE);
    }
}
