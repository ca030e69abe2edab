package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
        List<Long> waits = synchronousWaits(gathering, 50_000);

        // Probes: eight while backing off, then one in 257 windows of a hundred records.
        assertThat(waits).filteredOn(wait -> wait > 0).hasSizeBetween(1, 10);
        assertThat(waits).allMatch(wait -> wait <= LINGER / 4);
    }

    @Test
    void aProbeIsShortHoweverLongTheLinger() {
        Gathering patient = new Gathering(Duration.ofSeconds(60), 0);

        assertThat(Collections.max(synchronousWaits(patient, 50_000))).isBetween(1L, 5_000L);
    }

    @Test
    void aSteadyStreamLingersEvenIfEachRecordIsAcknowledgedBeforeTheNext() {
        int recordCount = 10_000;
        int requests = 0;
        long batchBegun = 0;
        for (int i = 0; i < recordCount; i++) {
            now += 100;
            batchBegun = unacknowledged == 0 ? now : batchBegun;
            gathering.look(++unacknowledged, now * 1000);
            if (now - batchBegun >= wait(true, 0)) {
                gathering.sent((int) unacknowledged, true);
                requests++;
                unacknowledged = 0;
                gathering.look(0, (now + 50) * 1000);
            }
        }

        assertThat(requests).isLessThan(recordCount / 9);
    }

    @Test
    void batchesOfOneRecordKeepLingeringWhileRecordsKeepComing() {
        records(200, 100, false);
        for (int i = 0; i < 1000; i++) {
            records(1, 100, true);

            assertThat(gathering.isLingering()).isTrue();
        }
    }

    /** How long each record waits whose sender awaits its acknowledgement, which takes 100 µs. */
    private List<Long> synchronousWaits(Gathering subject, int recordCount) {
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < recordCount; i++) {
            long begun = now;
            subject.look(1, now * 1000);
            while (subject.partialBeforeNanos(true, 0, now * 1000) < begun * 1000) {
                now += subject.tick(1).toNanos() / 1000;
                subject.look(1, now * 1000);
            }
            waits.add(now - begun);
            subject.sent(1, true);
            now += 100;
            subject.look(0, now * 1000);
        }
        return waits;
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
