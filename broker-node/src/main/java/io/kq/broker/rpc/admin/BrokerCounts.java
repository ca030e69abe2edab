package io.kq.broker.rpc.admin;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.v1.BrokerDetail;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The leaderships and replicas of each broker, from one pass that allocates nothing per replica.
 */
final class BrokerCounts {

    private final Map<Integer, Counts> byBroker = new HashMap<>();

    private static final class Counts {
        private int leaders;
        private int replicas;
        private int underReplicated;
    }

    private BrokerCounts() {}

    static BrokerCounts of(MetadataImage image) {
        BrokerCounts counts = new BrokerCounts();
        for (TopicImage topic : image.topics().values()) {
            topic.partitions().forEach(counts::add);
        }
        return counts;
    }

    private void add(PartitionImage partition) {
        List<Integer> replicas = partition.replicas();
        boolean allInSync = partition.isr().size() == replicas.size();
        for (int i = 0; i < replicas.size(); i++) {
            Integer replica = replicas.get(i);
            Counts counts = byBroker.computeIfAbsent(replica, id -> new Counts());
            counts.replicas++;
            counts.leaders += partition.leader() == replica ? 1 : 0;
            counts.underReplicated += !allInSync && partition.misses(replica) ? 1 : 0;
        }
    }

    void addTo(Map<Integer, BrokerDetail.Builder> details) {
        byBroker.forEach(
                (id, counts) -> {
                    BrokerDetail.Builder detail = details.get(id);
                    if (detail != null) {
                        detail.setLeaderCount(counts.leaders)
                                .setReplicaCount(counts.replicas)
                                .setUnderReplicatedCount(counts.underReplicated);
                    }
                });
    }
}
