package io.kq.broker.doubles;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.files.CheckpointStore;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Optional;

/** A checkpoint that lives in memory. */
public final class KeptMemories implements CheckpointStore {

    private volatile Optional<Map<TopicIdPartition, CheckpointEntry>> kept = Optional.empty();

    @Override
    public Optional<Map<TopicIdPartition, CheckpointEntry>> read() {
        return kept;
    }

    @Override
    public void write(Map<TopicIdPartition, CheckpointEntry> memories) {
        kept = Optional.of(Map.copyOf(memories));
    }
}
