package io.kq.broker.capacity;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the stores that are full or nearly full. Most Kafka responses have no message, so this is
 * where an operator finds the cause of a client's error. Loop thread only.
 */
public final class StoreLog {

    private static final Logger LOG = LoggerFactory.getLogger(StoreLog.class);

    private static final Duration POLL = Duration.ofSeconds(5);

    /** Between two lines about a store that rejects requests. */
    static final Duration REJECTING_PAUSE = Duration.ofMinutes(1);

    /** Between two lines about any other store, unless it has become fuller. */
    static final Duration PAUSE = Duration.ofHours(1);

    private record Logged(Fill fill, long atNanos) {}

    private final Map<Store, Logged> logged = new EnumMap<>(Store.class);

    StoreLog() {}

    /** Polls {@code stores} until the loop is closed. Any thread. */
    public static void start(Stores stores, EventLoop loop, Clock clock) {
        new StoreLog().schedule(stores, loop, clock);
    }

    private void schedule(Stores stores, EventLoop loop, Clock clock) {
        loop.schedule(
                POLL,
                () -> {
                    due(stores.read(), clock.nanoTime()).forEach(LOG::warn);
                    schedule(stores, loop, clock);
                });
    }

    /** The lines to log now. */
    List<String> due(Map<Store, Usage> stores, long nowNanos) {
        List<String> lines = new ArrayList<>();
        stores.forEach((store, usage) -> {
            Fill fill = Fill.of(store, usage);
            if (fill != Fill.NORMAL && isDue(store, fill, nowNanos)) {
                logged.put(store, new Logged(fill, nowNanos));
                lines.add(line(store, fill, usage));
            }
        });
        return lines;
    }

    private boolean isDue(Store store, Fill fill, long nowNanos) {
        Logged last = logged.get(store);
        Duration pause = fill == Fill.FULL && store.rejects() ? REJECTING_PAUSE : PAUSE;
        return last == null
                || fill.compareTo(last.fill()) > 0
                || nowNanos - last.atNanos() >= pause.toNanos();
    }

    private static String line(Store store, Fill fill, Usage usage) {
        return "The "
                + store.contents()
                + (fill == Fill.FULL ? " reached their limit: " : " are near their limit, where ")
                + store.effect()
                + ". To make room, "
                + store.remedy()
                + ". store="
                + store.code()
                + " used="
                + usage.used()
                + " limit="
                + usage.limit();
    }
}
