package io.kq.broker.kafka.connection;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs each connection's timeout check once a second, on its event loop. Connections share timers
 * in batches: a timer each would wake the loop for every idle connection, and a single timer would
 * stall the loop while it checks thousands.
 */
final class TimeoutChecks {

    static final int BATCH_SIZE = 256;

    private static final int INTERVAL_SECONDS = 1;

    /** The batches that are not full. Each set belongs to its loop, and none is empty. */
    private final Map<ScheduledExecutorService, Set<Batch>> withRoom = new ConcurrentHashMap<>();

    /**
     * Runs {@code check}, which must not throw, from now on. Called on {@code loop}.
     *
     * @return stops the checks when run on {@code loop}; idempotent
     */
    Runnable start(ScheduledExecutorService loop, Runnable check) {
        Set<Batch> batches = withRoom.get(loop);
        Batch batch = batches == null ? new Batch(loop) : batches.iterator().next();
        batch.add(check);
        return () -> batch.remove(check);
    }

    private final class Batch {
        private final ScheduledExecutorService loop;
        private final Set<Runnable> checks = new LinkedHashSet<>();
        private final Future<?> timer;

        Batch(ScheduledExecutorService loop) {
            this.loop = loop;
            this.timer =
                    loop.scheduleWithFixedDelay(
                            this::run, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }

        void add(Runnable check) {
            checks.add(check);
            setHasRoom(checks.size() < BATCH_SIZE);
        }

        void remove(Runnable check) {
            if (checks.remove(check)) {
                setHasRoom(!checks.isEmpty());
                if (checks.isEmpty()) {
                    timer.cancel(false);
                }
            }
        }

        private void setHasRoom(boolean hasRoom) {
            Set<Batch> batches = withRoom.computeIfAbsent(loop, any -> new LinkedHashSet<>());
            if (hasRoom) {
                batches.add(this);
            } else {
                batches.remove(this);
            }
            if (batches.isEmpty()) {
                withRoom.remove(loop);
            }
        }

        /** A check may close connections, which removes their checks. */
        private void run() {
            for (Runnable check : List.copyOf(checks)) {
                if (checks.contains(check)) {
                    check.run();
                }
            }
        }
    }
}
