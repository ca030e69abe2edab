package io.kq.metadata.classic;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The time and randomness of one simulation. Everything runs on the test's thread. */
final class SimulatedWorld {

    private static final Duration STEP = Duration.ofMillis(20);

    final ManualClock clock = new ManualClock();
    final ManualEventLoop loop = new ManualEventLoop(clock);
    final RandomSource random;

    /** Whether the network and the log inject faults. */
    boolean faulty = true;

    SimulatedWorld(long seed) {
        this.random = RandomSource.seeded(seed);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    boolean fault(int percent) {
        return faulty && chance(percent);
    }

    void after(int millis, Runnable event) {
        loop.schedule(Duration.ofMillis(millis), event);
    }

    void within(int millisMax, Runnable event) {
        after(random.nextInt(millisMax), event);
    }

    /** Delivers a message, usually at once; under faults sometimes very late, or never. */
    void transmit(Runnable arrival) {
        if (!fault(2)) {
            within(fault(4) ? 5_000 : 30, arrival);
        }
    }

    /** Lets time pass until {@code condition} holds, and returns whether it did in time. */
    boolean runUntil(Duration limit, BooleanSupplier condition) {
        for (long left = limit.toMillis(); left > 0; left -= STEP.toMillis()) {
            clock.advance(STEP);
            loop.runDue();
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    void run(Duration time) {
        var _ = runUntil(time, () -> false);
    }
}
