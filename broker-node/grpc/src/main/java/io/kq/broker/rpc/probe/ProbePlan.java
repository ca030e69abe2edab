package io.kq.broker.rpc.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.record.KeyHash;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one probe uses. Names are the same in every run of a node, so that runs leave nothing that
 * accumulates. Pure.
 *
 * @param routes one for each partition of the topic; together they cover every usable broker and
 *     every shard
 */
record ProbePlan(String topic, List<Route> routes) {

    private static final int REPLICAS = 3;

    /**
     * One broker and one shard.
     *
     * @param key a group id and transactional id of that shard
     */
    record Route(int partition, List<Integer> replicas, int shard, String key) {
        int brokerId() {
            return replicas.get(0);
        }
    }

    /** Leaves out fenced and drained brokers, which cannot lead. Health reports those. */
    static ProbePlan of(int nodeId, MetadataImage image) {
        String topic = "__kq_probe_" + nodeId;
        List<Integer> usable =
                image.replicaHosts().stream()
                        .filter(broker -> !broker.fenced() && !broker.shuttingDown())
                        .map(BrokerImage::id)
                        .sorted()
                        .toList();
        int shardCount = Math.max(1, image.cluster().coordinationShardCount());
        int count = usable.isEmpty() ? 0 : Math.max(usable.size(), shardCount);
        List<Route> routes = new ArrayList<>();
        for (int partition = 0; partition < count; partition++) {
            List<Integer> replicas =
                    IntStream.range(partition, partition + Math.min(REPLICAS, usable.size()))
                            .mapToObj(i -> usable.get(i % usable.size()))
                            .toList();
            int shard = partition % shardCount;
            routes.add(
                    new Route(
                            partition,
                            replicas,
                            shard,
                            keyIn(shard, shardCount, topic + "_" + partition + "_")));
        }
        return new ProbePlan(topic, routes);
    }

    private static String keyIn(int shard, int shardCount, String prefix) {
        return Stream.iterate(0, i -> i + 1)
                .map(i -> prefix + i)
                .filter(key -> KeyHash.partition(key.getBytes(UTF_8), shardCount) == shard)
                .findFirst()
                .orElseThrow();
    }
}
