package io.kq.broker.census;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartitionCensusTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final PartitionCensus census = new PartitionCensus(1, metadata::image);

    private static List<String> names(Stream<TopicPartitionImage> partitions) {
        return partitions.map(partition -> partition.name().toString()).toList();
    }

    @Test
    void selectsHostedLedAndDegradedPartitions() {
        metadata.topic("a", Map.of(), 1, 2, 2, 2);
        metadata.topic("strict", Map.of("min.insync.replicas", "2"), 2);
        metadata.lead("a", 1, 2, List.of(2, 1));
        metadata.lead("a", 2, -1, List.of(2), List.of(2));

        Census now = census.take();

        assertThat(now.partitionCount()).isEqualTo(5);
        assertThat(now.all()).hasSize(5);
        assertThat(names(now.hosted())).containsExactly("a-0", "a-1");
        assertThat(names(now.led())).containsExactly("a-0");
        assertThat(names(now.degraded())).containsExactly("a-1", "a-2", "strict-0");
    }

    @Test
    void scansOnlyTheTopicsThatChanged() {
        IntStream.range(0, 100).forEach(i -> metadata.topic("t" + i, Map.of(), new int[1_000]));
        assertThat(census.take().hosted()).isEmpty();
        assertThat(census.scannedPartitionCount()).isEqualTo(100_000);

        metadata.lead("t7", 3, 1, List.of(1));
        assertThat(names(census.take().led())).containsExactly("t7-3");
        metadata.delete("t7");
        assertThat(census.take().led()).isEmpty();
        assertThat(census.scannedPartitionCount()).isEqualTo(101_000);
    }
}
