package io.kq.broker.rpc.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.metadata.image.PartitionImage;
import io.kq.v1.BrokerDetail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class BrokerCountsTest {

    private static final List<Integer> BROKERS = List.of(0, 1, 2, 3, 4);
    private static final int PARTITIONS = 20;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final PartitionCensus census = new PartitionCensus(0, metadata::image);

    @Test
    void countsEqualThoseOfAFullScanAfterEveryChange() {
        Random random = new Random(1);
        metadata.topic("t", Map.of(), new int[PARTITIONS]);
        for (int step = 0; step < 200; step++) {
            changeOnePartition(random);
            BrokerCounts counts = new BrokerCounts(census.take());
            for (int broker : BROKERS) {
                assertThat(counts.of(broker).build()).isEqualTo(scan(broker));
            }
        }
    }

    private void changeOnePartition(Random random) {
        List<Integer> shuffled = new ArrayList<>(BROKERS);
        Collections.shuffle(shuffled, random);
        List<Integer> replicas = List.copyOf(shuffled.subList(0, 1 + random.nextInt(3)));
        List<Integer> isr = replicas.subList(random.nextInt(replicas.size()), replicas.size());
        int leader =
                random.nextInt(5) == 0
                        ? PartitionImage.NO_LEADER
                        : isr.get(random.nextInt(isr.size()));
        metadata.lead("t", random.nextInt(PARTITIONS), leader, replicas, isr);
    }

    private BrokerDetail scan(int broker) {
        return BrokerDetail.newBuilder()
                .setLeaderCount(count(one -> one.leader() == broker))
                .setReplicaCount(count(one -> one.replicas().contains(broker)))
                .setUnderReplicatedCount(
                        count(one -> one.replicas().contains(broker) && one.misses(broker)))
                .build();
    }

    private int count(Predicate<PartitionImage> wanted) {
        return (int)
                metadata.image().topic("t").orElseThrow().partitions().stream()
                        .filter(wanted)
                        .count();
    }
}
