package io.kq.broker.request;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * How often something failed, by why. The reasons are kq's own and gRPC's, so there are few. Any
 * thread.
 */
public final class ReasonCounts {

    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

    /** Once more. */
    public void add(String reason) {
        counts.computeIfAbsent(reason, first -> new LongAdder()).increment();
    }

    /** The reasons that there were. */
    public Map<String, Long> byReason() {
        Map<String, Long> now = new TreeMap<>();
        counts.forEach((reason, count) -> now.put(reason, count.sum()));
        return now;
    }
}
