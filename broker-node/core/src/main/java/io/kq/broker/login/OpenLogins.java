package io.kq.broker.login;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The gRPC streams and Kafka connections that must end when their login does. Any thread. */
public final class OpenLogins {

    private final Clock clock;
    private final Set<Watch> open = ConcurrentHashMap.newKeySet();

    public OpenLogins(Clock clock) {
        this.clock = clock;
    }

    /** One use of a login. Close it when that use is over. */
    public final class Watch implements AutoCloseable {

        private final Login login;
        private final long endsAtMillis;
        private final Consumer<String> end;

        private Watch(Login login, long endsAtMillis, Consumer<String> end) {
            this.login = login;
            this.endsAtMillis = endsAtMillis;
            this.end = end;
        }

        private void end(String why) {
            if (open.remove(this)) {
                end.accept(why);
            }
        }

        @Override
        public void close() {
            open.remove(this);
        }
    }

    /**
     * Starts to watch a login.
     *
     * @param end called at most once, on any thread, with the end of a sentence about the
     *     credential: {@code has expired} or {@code is no longer valid}
     */
    public Watch watch(Login login, Consumer<String> end) {
        return watch(login, Duration.ZERO, end);
    }

    /**
     * The same for a use that also ends after a time.
     *
     * @param lifetime zero: no limit
     */
    public Watch watch(Login login, Duration lifetime, Consumer<String> end) {
        long endsAtMillis =
                lifetime.isZero() ? Long.MAX_VALUE : clock.epochMillis() + lifetime.toMillis();
        Watch watch = new Watch(login, endsAtMillis, end);
        open.add(watch);
        return watch;
    }

    /** Ends the uses of logins that have expired. */
    public void endExpired() {
        long nowMillis = clock.epochMillis();
        for (Watch watch : open) {
            if (watch.login.expiresAtMillis() <= nowMillis) {
                watch.end("has expired");
            } else if (watch.endsAtMillis <= nowMillis) {
                watch.end("must be presented again (connections.max.reauth.ms)");
            }
        }
    }

    /** Ends the uses of logins that were revoked. */
    public void endUnless(Predicate<Login> isValid) {
        for (Watch watch : open) {
            if (!isValid.test(watch.login)) {
                watch.end("is no longer valid");
            }
        }
    }
}
