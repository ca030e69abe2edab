package io.kq.broker.simulation;

import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The cluster's topics, each with one partition. */
enum Topic {
    /** Tiered. Its oldest records are deleted on request. */
    EVENTS,
    /** Tiered, and consumed by a share group. */
    JOBS,
    SHARE_STATES,
    DEAD_LETTERS,
    /** Neither tiered nor compacted. */
    PAYMENTS,
    /** Compacted. Its oldest records are deleted on request. */
    SESSIONS,
    /** Compacted. */
    BALANCES;

    /** Shorter than many faults, so that tombstones and markers are due while a replica is away. */
    static final int DELETE_RETENTION_MILLIS = 1_000;

    boolean isCompacted() {
        return this == SESSIONS || this == BALANCES;
    }

    boolean isTiered() {
        return this == EVENTS || this == JOBS;
    }

    PartitionImage in(MetadataImage image) {
        return image.topic(name()).orElseThrow().partitions().get(0);
    }

    MetadataOperation.CreateTopic creation(List<Integer> replicas, boolean fsync) {
        Map<String, String> configs = new TreeMap<>();
        configs.put("min.insync.replicas", "2");
        configs.put("segment.bytes", "4096");
        configs.put("flush", fsync ? "fsync" : "os");
        if (isTiered()) {
            configs.put("remote.storage.enable", "true");
            configs.put("local.retention.bytes", "1024");
        }
        if (isCompacted()) {
            configs.put("cleanup.policy", this == SESSIONS ? "compact,delete" : "compact");
            configs.put("max.compaction.lag.ms", "1000");
            configs.put("delete.retention.ms", Integer.toString(DELETE_RETENTION_MILLIS));
        }
        return new MetadataOperation.CreateTopic(
                name(), 0, 0, List.of(replicas), configs, false, false);
    }
}
