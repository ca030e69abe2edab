package io.kq.metadata.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.PartitionState;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartitionStateCodecTest {

    /** Several of them have the same low bits. */
    private static final int[] IDS = {0, 1, 1_000, 4_096, 5_096, 1 << 20, Integer.MAX_VALUE};

    @Test
    void anyStateSurvivesARoundTrip() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            List<Integer> replicas = anyIds(random);
            PartitionState state =
                    new PartitionState(
                            replicas,
                            random.nextBoolean() ? replicas : anyIds(random),
                            anyIds(random),
                            random.nextInt(9) - 1,
                            random.nextInt(9),
                            random.nextInt(9),
                            anyIds(random),
                            anyIds(random),
                            anyIds(random),
                            random.nextInt(9),
                            random.nextInt(9),
                            random.nextInt(9));
            assertThat(roundTrip(state)).as("seed %d", seed).isEqualTo(state);
        }
    }

    @Test
    void anIsrInAnotherOrderKeepsIt() {
        PartitionState state = new PartitionState(List.of(1, 2), List.of(2, 1), List.of(), 1, 0, 0);
        assertThat(roundTrip(state).isr()).containsExactly(2, 1);
    }

    @Test
    void partitionsShareTheirBrokerIds() {
        List<Integer> ids = List.of(777_777);
        PartitionState state = new PartitionState(ids, ids, List.of(), 777_777, 0, 0);
        assertThat(roundTrip(state).replicas().get(0)).isSameAs(roundTrip(state).isr().get(0));
    }

    private static PartitionState roundTrip(PartitionState state) {
        return PartitionStateCodec.fromProto(PartitionStateCodec.toProto(state));
    }

    private static List<Integer> anyIds(Random random) {
        return Stream.generate(() -> IDS[random.nextInt(IDS.length)])
                .limit(random.nextInt(4))
                .toList();
    }
}
