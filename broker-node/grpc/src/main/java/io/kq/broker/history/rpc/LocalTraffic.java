package io.kq.broker.history.rpc;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.history.NodeTraffic;
import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.LogTraffic;
import io.kq.log.PartitionLog;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** What this node has moved. Any thread; never blocks. */
public record LocalTraffic(
        int nodeId, PartitionCensus census, PartitionRegistry partitions, LogTraffic traffic)
        implements Supplier<NodeTraffic> {

    @Override
    public NodeTraffic get() {
        Map<TopicIdPartition, Extent> led = new HashMap<>();
        census.take().led().forEach(partition -> add(partition.id(), led));
        return new NodeTraffic(
                traffic.all().producedRecords(),
                traffic.all().producedBytes(),
                traffic.all().fetchedRecords(),
                traffic.all().fetchedBytes(),
                led);
    }

    private void add(TopicIdPartition partition, Map<TopicIdPartition, Extent> led) {
        LeaderLog log;
        try {
            log = partitions.leaderOf(partition).reads();
        } catch (RejectedException notLedYet) {
            return;
        }
        long end = log.readableEnd();
        if (end >= 0) {
            long size = partitions.logOf(partition).map(PartitionLog::sizeBytes).orElse(0L);
            led.put(partition, new Extent(log.logStartOffset(), end, size));
        }
    }
}
