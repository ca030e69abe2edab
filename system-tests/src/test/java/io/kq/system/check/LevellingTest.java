package io.kq.system.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LevellingTest {
    private static Verdict threads(long... counts) {
        Levelling levelling = new Levelling();
        LongStream.of(counts)
                .forEach(count -> levelling.sample(0, Levelling.Resource.THREADS, count));
        return levelling.verdict();
    }

    @Test
    void acceptsAWarmUpAndASpike() {
        assertThat(threads(40, 70, 90, 100, 102, 99, 103, 101, 300).exitCode()).isZero();
    }

    @Test
    void findsASlowLeakAndOneThatBeginsLate() {
        assertThat(threads(100, 102, 104, 106, 108, 110, 112, 114, 116).broken())
                .containsOnlyKeys("L3");
        assertThat(threads(100, 100, 100, 100, 100, 100, 100, 120, 140).broken())
                .containsOnlyKeys("L3");
    }

    @Test
    void isInconclusiveWithFewSamples() {
        assertThat(threads().exitCode()).isEqualTo(3);
        assertThat(threads(100, 100, 100).exitCode()).isEqualTo(3);
    }
}
