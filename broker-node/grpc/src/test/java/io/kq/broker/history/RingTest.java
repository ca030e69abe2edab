package io.kq.broker.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RingTest {

    private final Ring ring = new Ring(4);

    @Test
    void remembersTheNewestValuesOnly() {
        for (int step = 10; step < 16; step++) {
            ring.put(step, step);
        }
        assertThat(ring.at(11)).isNaN();
        assertThat(ring.at(12)).isEqualTo(12f);
        assertThat(ring.at(15)).isEqualTo(15f);
        assertThat(ring.at(16)).isNaN();
    }

    @Test
    void whatWasNotMeasuredIsNotKnown() {
        ring.put(10, 1);
        ring.put(11, 2);
        ring.put(13, 3);
        assertThat(ring.at(11)).isEqualTo(2f);
        assertThat(ring.at(12)).isNaN();
        ring.put(1_000_000, 4);
        assertThat(ring.at(999_999)).isNaN();
        assertThat(ring.at(13)).isNaN();
        assertThat(ring.at(1_000_000)).isEqualTo(4f);
    }

    @Test
    void aClockThatWasSetBackReplacesWhatIsStillThereAndLosesTheRest() {
        ring.put(10, 1);
        ring.put(11, 2);
        ring.put(10, 5);
        ring.put(3, 9);
        assertThat(ring.at(10)).isEqualTo(5f);
        assertThat(ring.at(11)).isEqualTo(2f);
        assertThat(ring.at(3)).isNaN();
    }

    @Test
    void aDayIsMadeOfTheMeansOfMinutes() {
        Line line = new Line();
        line.put(24, 1);
        line.put(25, Float.NaN);
        line.put(26, 3);
        line.put(36, 10);
        assertThat(line.values(Span.DAY, 1, 3)).containsExactly(Float.NaN, 2f, 10f);
        assertThat(line.values(Span.HOUR, 24, 3)).containsExactly(1f, Float.NaN, 3f);
    }
}
