package io.kq.broker.rpc.server;

import io.kq.broker.request.ReasonCounts;
import io.kq.runtime.Durations;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The calls of one method on one port, counted for whoever looks later. Any thread. */
public final class MethodCounts {

    private final boolean stream;
    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private final Durations durations = new Durations();
    private final ReasonCounts failures = new ReasonCounts();

    /**
     * No calls yet.
     *
     * @param stream a call lasts for as long as its caller likes: that says nothing of the node
     */
    MethodCounts(boolean stream) {
        this.stream = stream;
    }

    void begin() {
        begun.increment();
    }

    /** Once for each that began. {@code failure}: its reason; null: it went well. */
    void end(long nanos, @Nullable String failure) {
        ended.increment();
        if (!stream) {
            durations.add(nanos);
        }
        if (failure != null) {
            failures.add(failure);
        }
    }

    /** Whether its calls are streams: they have no duration. */
    public boolean isStream() {
        return stream;
    }

    /** All calls, those that go on too. */
    public long begun() {
        return begun.sum();
    }

    /** Calls that go on. */
    public long open() {
        long over = ended.sum(); // first: what begins and ends meanwhile must not count as less
        return Math.max(0, begun.sum() - over);
    }

    /** Of the calls that are over. */
    public Durations.Counts durations() {
        return durations.counts();
    }

    /** Calls that failed, by reason. */
    public Map<String, Long> failures() {
        return failures.byReason();
    }
}
