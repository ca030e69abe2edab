package io.kq.client.metadata;

import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A wait for a node, counted in small steps and not by the clock. A loop that loads classes, has no
 * processor or stands still sees no answer either; that costs the node one step, however long it
 * lasts. On the loop.
 */
public final class Patience {
    private static final Duration STEP = Duration.ofMillis(100);

    private Patience() {}

    /** Runs {@code atEnd} after {@code time} of waiting, if {@code waiting} held at each step. */
    public static void waitFor(
            EventLoop loop, Duration time, BooleanSupplier waiting, Runnable atEnd) {
        boolean last = time.compareTo(STEP) <= 0;
        loop.schedule(
                last ? time : STEP,
                () -> {
                    if (!waiting.getAsBoolean()) {
                        return;
                    }
                    if (last) {
                        atEnd.run();
                    } else {
                        waitFor(loop, time.minus(STEP), waiting, atEnd);
                    }
                });
    }
}
