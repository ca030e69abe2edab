package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Until when a batch waits that is not full. Times in microseconds. */
class GatheringTest {

    private static final long LINGER = 1000;

    private final Gathering gathering = new Gathering(Duration.ofMillis(1), 0);
    private long now;
    private long unacknowledged;

    @Test
    void aLoneRecordGoesAtOnce() {
        assertThat(wait(true, 0)).isZero();
    }

    @Test
    void aBatchWaitsWhileItsNodeHasOthersToAnswer() {
        assertThat(wait(true, 2)).isEqualTo(5 * LINGER);
        assertThat(wait(false, 1)).isEqualTo(5 * LINGER);
    }

    @Test
    void whereRecordsComeDenselyABatchWaitsForMore() {
        records(200, 100, false);

        assertThat(wait(true, 0)).isEqualTo(LINGER);
        assertThat(gathering.tick(6)).isLessThan(Duration.ofMillis(1));
    }

    @Test
    void manyPartitionsAreLookedAtLessOften() {
        records(200, 100, false);

        assertThat(gathering.tick(2000)).isGreaterThan(Duration.ofMillis(2));
        assertThat(gathering.tick(1_000_000)).isEqualTo(Duration.ofMillis(5));
    }

    @Test
    void whereFewWouldJoinNobodyWaits() {
        records(200, 100, false);
        records(200, 400, false);

        assertThat(wait(true, 0)).isZero();
    }

    @Test
    void whoWaitsForEachRecordToBeAcknowledgedIsNotHeldUp() {
        records(200, 100, true);

        assertThat(wait(true, 0)).isZero();
    }

    @Test
    void nobodyWaitsForMoreOnceNothingComesNorIsAnswered() {
        records(200, 100, false);
        now += 250;
        gathering.look(unacknowledged, now * 1000);

        assertThat(wait(true, 0)).isZero();
    }

    @Test
    void aLongLingerGathersWhatComesSlowly() {
        Gathering patient = new Gathering(Duration.ofMillis(100), 0);
        for (int i = 1; i <= 200; i++) {
            patient.sent(1, false);
            patient.look(i, i * 10_000_000L);
        }

        long later = 2_010_000_000L;
        assertThat(later - patient.partialBeforeNanos(true, 0, later)).isEqualTo(100_000_000);
    }

    @Test
    void withoutLingerNobodyWaitsForWhatMayCome() {
        Gathering prompt = new Gathering(Duration.ZERO, 0);
        for (int i = 1; i <= 200; i++) {
            prompt.sent(10, false);
            prompt.look(i, i * 100_000L);
        }

        assertThat(prompt.partialBeforeNanos(true, 0, 20_000_000)).isEqualTo(20_000_000);
    }

    @Test
    void aLingerOfYearsCountsToo() {
        Gathering patient = new Gathering(Duration.ofDays(36_500), 0);
        for (int i = 1; i <= 20; i++) {
            patient.sent(1, false);
            patient.look(i, i * 100_000_000L);
        }

        assertThat(patient.partialBeforeNanos(true, 0, 2_000_000_000L)).isNegative();
    }

    private void records(int count, long apart, boolean eachAlone) {
        for (int i = 0; i < count; i++) {
            now += apart;
            unacknowledged++;
            gathering.sent(1, eachAlone);
            gathering.look(unacknowledged, now * 1000);
        }
    }

    private long wait(boolean settled, int unansweredMessages) {
        long before = gathering.partialBeforeNanos(settled, unansweredMessages, now * 1000);
        return now - before / 1000;
    }

    @Test
    void looksGetRarerAsAnswersGetLate() {
        Duration tick = Duration.ofNanos(250_000);

        assertThat(Gathering.backedOff(tick, 10_000_000)).isEqualTo(tick);
        assertThat(Gathering.backedOff(tick, 80_000_000)).hasMillis(40);
        assertThat(Gathering.backedOff(tick, 60_000_000_000L)).hasMillis(250);
    }
}
