package io.kq.runtime.work;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests that have no response yet. Unlike {@link PendingWork} it is meant for the hot path: each
 * connection or stream has a {@link Source} with its own lock. Any thread.
 *
 * <p>A client's timeout may be below {@link WorkAge#OVERDUE}, and its retry cannot be recognized.
 * So long waits that fail and follow each other count as one.
 */
public final class PendingRequests {

    /** A shorter wait says more about the client's timeout than about the node. */
    private static final long LONG_WAIT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long RETRY_PAUSE_NANOS = PendingWork.RETRY_PAUSE_MAX.toNanos();

    private record Request(String api, long sinceNanos) {
        boolean hasWaitedLong(long nowNanos) {
            return nowNanos - sinceNanos >= LONG_WAIT_NANOS;
        }
    }

    /** Failed long waits, from the start of the first to the end of the last. */
    private record Failures(String api, long sinceNanos, long endNanos) {
        /** When the wait began, if the request is taken for a retry of these where it can be. */
        long startOf(Request request) {
            boolean follows = request.sinceNanos() - endNanos <= RETRY_PAUSE_NANOS;
            return follows && sinceNanos - request.sinceNanos() < 0
                    ? sinceNanos
                    : request.sinceNanos();
        }

        /** Whether a retry cannot have waited long yet. */
        boolean mayContinue(long nowNanos) {
            return nowNanos - endNanos <= RETRY_PAUSE_NANOS + LONG_WAIT_NANOS;
        }
    }

    private final Clock clock;
    private final Set<Source> sources = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Failures> failures = new AtomicReference<>();

    public PendingRequests(Clock clock) {
        this.clock = clock;
    }

    /** The caller closes it. */
    public Source open() {
        Source source = new Source();
        sources.add(source);
        return source;
    }

    /** Empty if no request waits for longer than it is meant to. The subject is its API. */
    public Optional<WorkAge> oldest() {
        long nowNanos = clock.nanoTime();
        Failures last = failures.get();
        Stream<WorkAge> failed =
                last != null && last.mayContinue(nowNanos)
                        ? Stream.of(age(last.api(), last.endNanos() - last.sinceNanos()))
                        : Stream.empty();
        Stream<WorkAge> waiting =
                sources.stream()
                        .flatMap(source -> source.first().stream())
                        .filter(request -> nowNanos - request.sinceNanos() >= 0)
                        .map(one -> age(one.api(), nowNanos - startOf(one, last, nowNanos)));
        return Stream.concat(waiting, failed).reduce(WorkAge::older);
    }

    private static WorkAge age(String api, long nanos) {
        return new WorkAge(api, Duration.ofNanos(nanos));
    }

    private static long startOf(Request request, @Nullable Failures earlier, long nowNanos) {
        return earlier != null && request.hasWaitedLong(nowNanos)
                ? earlier.startOf(request)
                : request.sinceNanos();
    }

    private void onFailed(Request request) {
        long nowNanos = clock.nanoTime();
        if (request.hasWaitedLong(nowNanos)) {
            failures.updateAndGet(last ->
                    new Failures(request.api(), startOf(request, last, nowNanos), nowNanos));
        }
    }

    /** The requests of one connection or stream, in the order of their arrival. */
    public final class Source implements AutoCloseable {

        private final Map<Object, Request> requests = new LinkedHashMap<>(2);

        private Source() {}

        /** A request arrives. Everybody who may check health sees {@code api}. */
        public void begin(Object request, String api) {
            begin(request, api, clock.nanoTime());
        }

        /**
         * The same for a caller that has read the clock.
         *
         * @param sinceNanos its arrival, plus the time that it is meant to wait. The requests
         *     behind it do not count meanwhile.
         */
        public synchronized void begin(Object request, String api, long sinceNanos) {
            requests.put(request, new Request(api, sinceNanos));
        }

        /** Does nothing if the request has not begun, or has finished. */
        public synchronized void finish(Object request, boolean failed) {
            Request finished = requests.remove(request);
            if (failed && finished != null) {
                onFailed(finished);
            }
        }

        private synchronized Optional<Request> first() {
            return requests.values().stream().findFirst();
        }

        /** The client has given up the requests that are left. Idempotent. */
        @Override
        public synchronized void close() {
            first().ifPresent(PendingRequests.this::onFailed);
            requests.clear();
            sources.remove(this);
        }
    }
}
