package io.kq.mirror.schemas;

import static java.util.Objects.requireNonNull;

import io.kq.runtime.Clock;
import io.kq.runtime.TokenBucket;
import io.kq.schema.copy.RegistryTransport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Spaces the requests to a source's registry, whose rate limit the applications share. Any thread.
 */
final class RequestPacer {
    /** About half of the 75 reads per second that Confluent Cloud allows. */
    private static final long SPACING_MIN_NANOS = Duration.ofMillis(25).toNanos();

    private static final long SPACING_MAX_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration BURST = Duration.ofMillis(500);
    private static final long NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

    /** Each request shortens the spacing by this part of it. */
    private static final int RECOVERY_DIVISOR = 128;

    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    private static final Duration RETRY_AFTER_MIN = Duration.ofSeconds(1);
    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(1);

    /** Guarded by this. */
    private long spacingNanos = SPACING_MIN_NANOS;

    /** A token is a nanosecond, and a request costs the spacing. Guarded by this. */
    private @Nullable TokenBucket bucket;

    /** The transport with waits before its requests. It repeats those that get status 429. */
    RegistryTransport paced(RegistryTransport transport, Clock clock, Consumer<Duration> pause) {
        return path -> {
            long deadline = clock.nanoTime() + WAIT_MAX.toNanos();
            while (true) {
                pause.accept(reserve(clock.nanoTime(), deadline));
                RegistryTransport.Response response = transport.get(path);
                if (response.status() != TOO_MANY_REQUESTS) {
                    return response;
                }
                backOff(
                        clock.nanoTime(),
                        retryAfter(response.retryAfter().orElse(""), clock.epochMillis()));
            }
        };
    }

    private synchronized Duration reserve(long nowNanos, long deadlineNanos) throws IOException {
        if (bucket == null) {
            bucket = fullBucket(nowNanos);
        }
        long wait = bucket.debtNanos(nowNanos);
        if (wait > deadlineNanos - nowNanos) {
            throw new IOException("status 429 for more than " + WAIT_MAX.toSeconds() + " s");
        }
        bucket.take((double) spacingNanos, nowNanos);
        spacingNanos = Math.max(SPACING_MIN_NANOS, spacingNanos - spacingNanos / RECOVERY_DIVISOR);
        return Duration.ofNanos(wait);
    }

    private synchronized void backOff(long nowNanos, Duration retryAfter) {
        spacingNanos = Math.min(SPACING_MAX_NANOS, 2 * spacingNanos);
        if (requireNonNull(bucket).debtNanos(nowNanos) < retryAfter.toNanos()) {
            bucket = fullBucket(nowNanos);
            bucket.take((double) BURST.plus(retryAfter).toNanos(), nowNanos);
        }
    }

    private static TokenBucket fullBucket(long nowNanos) {
        return new TokenBucket((double) NANOS_PER_SECOND, BURST, nowNanos);
    }

    /** The header has seconds or a date (RFC 9110, section 10.2.3). */
    private static Duration retryAfter(String header, long nowMillis) {
        Duration wait;
        try {
            wait =
                    header.matches("\\d{1,18}")
                            ? Duration.ofSeconds(Long.parseLong(header))
                            : Duration.between(
                                    Instant.ofEpochMilli(nowMillis),
                                    DateTimeFormatter.RFC_1123_DATE_TIME.parse(
                                            header, Instant::from));
        } catch (DateTimeParseException missingOrMalformed) {
            return RETRY_AFTER_MIN;
        }
        return wait.compareTo(RETRY_AFTER_MIN) < 0
                ? RETRY_AFTER_MIN
                : Collections.min(List.of(wait, RETRY_AFTER_MAX));
    }
}
