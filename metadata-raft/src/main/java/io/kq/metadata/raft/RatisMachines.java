package io.kq.metadata.raft;

import io.kq.runtime.FaultHandler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * The registry of a Ratis server's state machines, one per Raft group. Those of shards are created
 * on demand, because at startup Ratis asks for the state machine of each group that it finds on
 * disk, before kq has opened the shard. Any thread.
 */
final class RatisMachines {

    /** The most coordination shards in a cluster. Their number is fixed at cluster bootstrap. */
    static final int SHARDS_MAX = 64;

    private final String clusterId;
    private final ClientId localClientId;
    private final IntFunction<ShardEvents> shardEvents;
    private final RaftLogBudget budget;
    private final FaultHandler faults;
    private final MetadataState metadata;
    private final Map<RaftGroupId, RatisStateMachine> machines = new ConcurrentHashMap<>();
    private final Map<Integer, ShardState> shards = new ConcurrentHashMap<>();

    RatisMachines(
            String clusterId,
            ClientId localClientId,
            RaftEvents events,
            IntFunction<ShardEvents> shardEvents,
            RaftLogBudget budget,
            FaultHandler faults) {
        this.budget = budget;
        this.clusterId = clusterId;
        this.localClientId = localClientId;
        this.shardEvents = shardEvents;
        this.faults = faults;
        this.metadata = new MetadataState(events);
        machines.put(
                RaftNames.groupId(clusterId),
                new RatisStateMachine(localClientId, metadata, events, budget, faults));
    }

    MetadataState metadata() {
        return metadata;
    }

    /** The applied state of a shard on this node, which is empty until its group is open. */
    ShardState shard(int shard) {
        RatisStateMachine _ = machines.computeIfAbsent(shardId(shard), id -> createMachine(shard));
        ShardState state = shards.get(shard);
        if (state == null) {
            throw new IllegalStateException("no state of shard " + shard);
        }
        return state;
    }

    private RaftGroupId shardId(int shard) {
        return RaftNames.shardId(clusterId, shard);
    }

    private RatisStateMachine createMachine(int shard) {
        ShardEvents events = shardEvents.apply(shard);
        ShardState state = new ShardState(shard, events::onApplied);
        shards.put(shard, state);
        return new RatisStateMachine(localClientId, state, events, budget, faults);
    }

    /** Ratis' lookup of a group's state machine. Throws for a group that is not of this cluster. */
    RatisStateMachine of(RaftGroupId group) {
        for (int shard = 0; shard < SHARDS_MAX && !machines.containsKey(group); shard++) {
            if (shardId(shard).equals(group)) {
                ShardState state = shard(shard);
                return of(group, state.name());
            }
        }
        return of(group, "a group of this cluster");
    }

    private RatisStateMachine of(RaftGroupId group, String description) {
        RatisStateMachine machine = machines.get(group);
        if (machine == null) {
            throw new IllegalStateException(group + " is not " + description);
        }
        return machine;
    }

    void stopping(RatisStateMachine.Stopping how) {
        machines.values().forEach(machine -> machine.stopping(how));
    }
}
