package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Compares random operations with the generic cell rate algorithm, which counts no tokens: it keeps
 * the time at which everything taken is paid for.
 */
class TokenBucketModelTest {

    private static final int STEPS = 300;
    private static final double ROUNDING_NANOS = 1_000;

    @Test
    void agreesWithTheGenericCellRateAlgorithm() {
        Long chosen = Long.getLong("kq.seed");
        LongStream seeds =
                chosen == null ? LongStream.range(0, Seeds.count(300)) : LongStream.of(chosen);
        seeds.forEach(seed -> {
            Run run = new Run(RandomSource.seeded(seed));
            try {
                for (int step = 0; step < STEPS; step++) {
                    run.step();
                    run.compare();
                }
            } catch (AssertionError broken) {
                throw new AssertionError("-Dkq.seed=" + seed, broken);
            }
        });
    }

    private static final class Run {
        private final RandomSource random;
        private final TokenBucket bucket;
        private final int burstNanos;

        /** The model's time 0 on the bucket's clock, which overflows or passes zero in each run. */
        private final long origin;

        private double rate;
        private long now;
        private double paidAt;

        Run(RandomSource random) {
            this.random = random;
            burstNanos = random.nextInt(3) * 400_000_000;
            origin = (random.nextInt(2) == 0 ? Long.MAX_VALUE : 0) - someNanos();
            rate = someRate();
            paidAt = -burstNanos;
            bucket = new TokenBucket(rate, Duration.ofNanos(burstNanos), origin);
        }

        private long someNanos() {
            return random.nextInt(1_000_000_000);
        }

        private double someRate() {
            return 1_000.0 + random.nextInt(10_000);
        }

        void step() {
            // A quarter of the calls come with a time that has passed.
            long at = now + someNanos() - 250_000_000;
            long costNanos = someNanos() * 2;
            double amount = costNanos / 1e9 * rate;
            int operation = random.nextInt(8);
            if (operation == 0 && paidAt > Math.max(now, at)) {
                assertThat((double) bucket.takeUnlessOwing(amount, origin + at))
                        .isCloseTo(paidAt - Math.max(now, at), within(ROUNDING_NANOS));
                return;
            }
            now = Math.max(now, at);
            paidAt = Math.max(paidAt, (double) (now - burstNanos));
            switch (operation) {
                case 0 -> {
                    assertThat(bucket.takeUnlessOwing(amount, origin + at)).isZero();
                    paidAt += (double) costNanos;
                }
                case 1 -> {
                    bucket.take(-amount, origin + at);
                    paidAt -= (double) costNanos;
                }
                case 2 -> {
                    double former = rate;
                    rate = someRate();
                    bucket.change(rate, origin + at);
                    paidAt = now + (paidAt - now) * former / rate;
                }
                case 3 -> {
                    rate = someRate();
                    bucket.restart(rate, origin + at);
                    paidAt = Math.min(paidAt, (double) now);
                }
                case 4 -> {
                    bucket.take(amount, origin + at);
                    bucket.capDebt();
                    paidAt = Math.min(paidAt + costNanos, (double) (now + burstNanos));
                }
                default -> {
                    bucket.take(amount, origin + at);
                    paidAt += (double) costNanos;
                }
            }
        }

        /** Asks about a later time, which must not affect the next step. */
        void compare() {
            long at = now + someNanos();
            assertThat((double) bucket.debtNanos(origin + at))
                    .isCloseTo(Math.max(0, paidAt - at), within(ROUNDING_NANOS));
            assertThat(bucket.isFull(origin + at)).isEqualTo(paidAt <= at - burstNanos);
        }
    }
}
