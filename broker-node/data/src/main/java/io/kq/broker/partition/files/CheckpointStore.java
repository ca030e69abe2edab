package io.kq.broker.partition.files;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Stores the replication checkpoint across restarts. Blocking; one call at a time. */
public interface CheckpointStore {

    /** What was last written; empty if that is missing or damaged. */
    Optional<Map<TopicIdPartition, CheckpointEntry>> read();

    /** Replaces everything, durably. */
    void write(Map<TopicIdPartition, CheckpointEntry> memories) throws IOException;
}
