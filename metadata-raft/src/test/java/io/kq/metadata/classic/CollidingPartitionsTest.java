package io.kq.metadata.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The coordinator parses payloads on the loop that all groups share. */
class CollidingPartitionsTest {

    /** The names have one hash code, because "Aa" and "BB" have. Linear probing takes minutes. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void parsesAFullAssignmentOfCollidingPartitions() {
        List<TopicPartition> partitions =
                List.of("AaAa", "AaBB", "BBAa", "BBBB").stream()
                        .flatMap(topic ->
                                IntStream.range(0, 90_000)
                                        .mapToObj(index -> new TopicPartition(topic, index)))
                        .toList();

        var parsed = ConsumerProtocol.parseAssignment(ConsumerProtocol.assignment(partitions));

        assertThat(parsed.orElseThrow().partitions().size()).isEqualTo(partitions.size());
    }
}
