package io.kq.broker.doubles;

import io.kq.broker.partition.core.memory.ReplicaMemory;
import io.kq.broker.partition.files.MemoryStore;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;

/** A checkpoint that lives in memory. */
public final class KeptMemories implements MemoryStore {

    private volatile Map<TopicIdPartition, ReplicaMemory> kept = Map.of();

    @Override
    public Map<TopicIdPartition, ReplicaMemory> read() {
        return kept;
    }

    @Override
    public void write(Map<TopicIdPartition, ReplicaMemory> memories) {
        kept = Map.copyOf(memories);
    }
}
