package io.kq.metadata.balance;

import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import java.util.List;
import java.util.Optional;

/**
 * The moves that balance a cluster.
 *
 * @param moves the most urgent first; at most one for each partition
 * @param truncated more moves are needed after these
 * @param unsized partitions were left out because their leader reported no size
 * @param exceedsTolerance the imbalance is enough for a run to start by itself
 * @param hold why the plan only replaces the replicas of lost brokers
 * @param notes what the plan cannot fix, as sentences
 */
public record BalancePlan(
        List<PartitionMove> moves,
        boolean truncated,
        boolean unsized,
        boolean exceedsTolerance,
        Optional<String> hold,
        List<BrokerLoad> brokers,
        List<String> notes) {

    public static final BalancePlan EMPTY =
            new BalancePlan(List.of(), false, false, false, Optional.empty(), List.of(), List.of());

    public BalancePlan {
        moves = List.copyOf(moves);
        brokers = List.copyOf(brokers);
        notes = List.copyOf(notes);
    }
}
