package io.kq.benchmark.compare;

import java.time.Duration;
import java.util.Locale;

/** Progress lines on standard error, each with the time since the run began. */
public final class Log {

    private final long startNanos = System.nanoTime();

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    public void say(String text) {
        Duration elapsed = elapsed();
        System.err.printf(
                Locale.ROOT, "%02d:%02d %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), text);
    }
}
