package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeClusterHealthTest {

    @Test
    void reportOnHundredsOfSilentBrokersIsShortAndCountsEverything() {
        HandMadeMetadata metadata = new HandMadeMetadata();
        int[] brokers = IntStream.rangeClosed(1, 500).toArray();
        Arrays.stream(brokers).forEach(id -> metadata.broker(id, 9092, 1));
        IntStream.range(0, 200).forEach(i -> metadata.topic("t" + i, Map.of(), brokers));
        Set<Integer> silent = Arrays.stream(brokers).boxed().collect(Collectors.toSet());

        Assessment health =
                HealthModel.assess(
                        new HealthFacts(0, metadata.image(), Map.of(), silent, any -> true));

        assertThat(health.partitions().total()).isEqualTo(100_000);
        assertThat(health.partitions().offline()).isEqualTo(100_000);
        List<Finding> unresponsive =
                health.findings().stream()
                        .filter(one -> one.kind() == FindingKind.BROKER_UNRESPONSIVE)
                        .toList();
        assertThat(unresponsive).hasSize(FindingLimit.PER_KIND_MAX + 1);
        assertThat(unresponsive.stream().mapToInt(Finding::count).sum()).isEqualTo(500);
        assertThat(health.findings().toString())
                .contains("490 more findings of the kind broker_unresponsive", "9, 10 and 490 more")
                .hasSizeLessThan(8_000);
    }
}
