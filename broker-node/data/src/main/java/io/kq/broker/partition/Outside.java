package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.files.MemoryStore;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.partition.isr.IsrProposals;
import io.kq.runtime.ThreadSource;

/**
 * The other nodes, and the next process on this one, as partitions need them.
 *
 * @param leaders of what is followed here
 * @param controller takes what is proposed here
 * @param core how leaders here judge their followers
 * @param memories where high watermarks outlive the process
 * @param history where the position in the metadata outlives the process
 * @param tiers for the replicas of tiered topics
 * @param threads for the registry's loop and its work on files
 */
public record Outside(
        LeaderLinks leaders,
        IsrProposals controller,
        LeaderCore core,
        MemoryStore memories,
        DiskHistory history,
        TierLinks tiers,
        ThreadSource threads) {

    /** Without a saved position. */
    public Outside(
            LeaderLinks leaders,
            IsrProposals controller,
            LeaderCore core,
            MemoryStore memories,
            TierLinks tiers,
            ThreadSource threads) {
        this(leaders, controller, core, memories, DiskHistory.NONE, tiers, threads);
    }

    /** On real threads. */
    public Outside(
            LeaderLinks leaders,
            IsrProposals controller,
            LeaderCore core,
            MemoryStore memories,
            TierLinks tiers) {
        this(leaders, controller, core, memories, tiers, ThreadSource.SYSTEM);
    }

    /** Without tiered storage. */
    public Outside(
            LeaderLinks leaders, IsrProposals controller, LeaderCore core, MemoryStore memories) {
        this(leaders, controller, core, memories, TierLinks.NONE);
    }
}
