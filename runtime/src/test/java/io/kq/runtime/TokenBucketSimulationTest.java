package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

/**
 * Streams of one client that all want more than it has, with messages of any size, pauses, and
 * looks that come late. Over any time they get at most what the rate gives, one burst, and one
 * message each; while all want something they get that much, each about the same.
 */
class TokenBucketSimulationTest {

    private static final long SECOND = 1_000_000_000L;

    /** Bytes that one stream took at a time. */
    private record Taking(long atNanos, long bytes) {}

    /** When a stream looks again. */
    private record Look(long atNanos, int stream, double place) {}

    @Test
    void holdsClientsToTheirRateOverAnyTimeAndSharesItFairly() {
        long seed = Long.getLong("kq.seed", 3);
        RandomSource random = RandomSource.seeded(seed);
        for (int turn = 0; turn < 150; turn++) {
            try {
                run(random);
            } catch (AssertionError broken) {
                throw new AssertionError("-Dkq.seed=" + seed + " turn " + turn, broken);
            }
        }
    }

    private static void run(RandomSource random) {
        int streams = 1 + random.nextInt(6);
        int messageMax = 1 << (8 + random.nextInt(12));
        long rate = Math.max(1, (long) messageMax * (1 + random.nextInt(40)) / 4);
        int lateNanosMax = 1 + random.nextInt(100_000_000);
        long endNanos = 60 * SECOND;
        TokenBucket bucket = new TokenBucket((double) rate, Duration.ofSeconds(1), 0);
        PriorityQueue<Look> looks =
                new PriorityQueue<>((a, b) -> Long.compare(a.atNanos(), b.atNanos()));
        for (int stream = 0; stream < streams; stream++) {
            looks.add(new Look(0, stream, 0));
        }
        List<Taking> takings = new ArrayList<>();
        List<Long> byStream = new ArrayList<>(Collections.nCopies(streams, 0L));
        while (looks.element().atNanos() < endNanos) {
            Look look = looks.remove();
            long now = look.atNanos();
            long wait = bucket.waitNanos(look.place(), now);
            double place = look.place();
            if (wait == 0) {
                long bytes = messageMax / 2 + random.nextInt(messageMax / 2) + 1L;
                place = bucket.take((double) bytes, now);
                takings.add(new Taking(now, bytes));
                byStream.set(look.stream(), byStream.get(look.stream()) + bytes);
                wait = bucket.waitNanos(place, now);
            }
            long late = wait == 0 ? 1 : random.nextInt(lateNanosMax);
            looks.add(new Look(now + wait + late, look.stream(), place));
        }
        assertBoundedOverAnyTime(takings, rate, (long) streams * messageMax);
        long least = (long) (rate * 59.0) - (long) streams * messageMax;
        assertThat(byStream.stream().mapToLong(Long::longValue).sum())
                .isGreaterThan(least - rate * lateNanosMax / SECOND * streams);
        assertThat(Collections.max(byStream))
                .isLessThan(2 * Collections.min(byStream) + 2 * rate + 4L * messageMax);
    }

    /** What counts is the largest lead that the bytes ever have over the time, from any moment. */
    private static void assertBoundedOverAnyTime(List<Taking> takings, long rate, long atOnce) {
        ArrayDeque<Taking> all = new ArrayDeque<>(takings);
        double lead = 0;
        double leadMax = 0;
        long lastNanos = 0;
        while (!all.isEmpty()) {
            Taking next = all.remove();
            lead = Math.max(0, lead - rate * ((next.atNanos() - lastNanos) / 1e9)) + next.bytes();
            leadMax = Math.max(leadMax, lead);
            lastNanos = next.atNanos();
        }
        assertThat(leadMax).isLessThanOrEqualTo(rate + atOnce + 1.0);
    }
}
