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
    DEAD_LETTERS;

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
        return new MetadataOperation.CreateTopic(
                name(), 0, 0, List.of(replicas), configs, false, false);
    }
}
