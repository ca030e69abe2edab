package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = Backoff.ofMillis(20, 500);

    @Test
    void doublesUpToTheLimitAndNeverOverflows() {
        assertThat(IntStream.range(0, 5).mapToLong(n -> backoff.delay(n).toMillis()))
                .containsExactly(20L, 40L, 80L, 160L, 320L);
        assertThat(IntStream.range(5, 200).mapToObj(backoff::delay)).containsOnly(backoff.max());
    }

    @Test
    void jitterShortensByUpToAFifth() {
        RandomSource random = RandomSource.seeded(1);

        assertThat(IntStream.range(5, 500).mapToLong(n -> backoff.delay(n, random).toMillis()))
                .contains(400L, 500L)
                .allMatch(millis -> millis >= 400 && millis <= 500);
    }
}
