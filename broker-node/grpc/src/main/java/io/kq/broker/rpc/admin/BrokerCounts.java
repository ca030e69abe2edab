package io.kq.broker.rpc.admin;

import io.kq.broker.census.Census;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionSummary;
import io.kq.v1.BrokerDetail;
import java.util.HashMap;
import java.util.Map;

/**
 * The leaderships and replicas of each broker. Of the partitions, only the degraded ones and those
 * that their preferred leader does not lead are visited.
 */
final class BrokerCounts {

    private final PartitionSummary summary;

    /** By broker: how many more partitions it leads than it is the preferred leader of. */
    private final Map<Integer, Integer> extraLeaders = new HashMap<>();

    private final Map<Integer, Integer> outOfSync = new HashMap<>();

    BrokerCounts(Census census) {
        summary = census.image().summary();
        census.image().displacedPartitions().forEach(one -> addDisplaced(one.state()));
        census.degraded().forEach(one -> addDegraded(one.state()));
    }

    private void addDisplaced(PartitionImage partition) {
        if (!partition.replicas().isEmpty()) {
            extraLeaders.merge(partition.preferredLeader(), -1, Integer::sum);
            extraLeaders.merge(partition.leader(), 1, Integer::sum);
        }
    }

    private void addDegraded(PartitionImage partition) {
        for (int replica : partition.replicas()) {
            if (partition.misses(replica)) {
                outOfSync.merge(replica, 1, Integer::sum);
            }
        }
    }

    /** The details of a broker with only its counts set. */
    BrokerDetail.Builder of(int brokerId) {
        PartitionSummary.Load load = summary.load(brokerId);
        return BrokerDetail.newBuilder()
                .setLeaderCount(load.preferredLeaders() + extraLeaders.getOrDefault(brokerId, 0))
                .setReplicaCount(load.replicas())
                .setUnderReplicatedCount(outOfSync.getOrDefault(brokerId, 0));
    }
}
