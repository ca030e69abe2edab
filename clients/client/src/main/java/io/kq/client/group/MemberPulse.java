package io.kq.client.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Whether the application polls, and whether the process ran at all. One that stood still for a
 * session's length (stopped, suspended, a long pause of the machine) may be no member any more, and
 * what it had fetched another one's: nothing of it is given out before the coordinator has said so.
 * On the loop, but for what says otherwise.
 */
public final class MemberPulse {

    /** So long it is waited for the coordinator's word: without one, reading goes on. */
    private static final Duration WORD_MAX = Duration.ofSeconds(3);

    private final EventLoop loop;
    private final Clock clock;
    private final Runnable onStandstill;
    private final long pollNanos;
    private final long sessionNanos;
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

    private volatile long polledNanos;
    private volatile long lookedNanos;

    /** The process stood still, and the coordinator has not spoken since. */
    private volatile boolean doubtful;

    private long doubtfulSinceNanos;

    /**
     * @param onStandstill has the coordinator asked whether this is a member still
     */
    MemberPulse(EventLoop loop, Clock clock, GroupConfig config, Runnable onStandstill) {
        this.loop = loop;
        this.clock = clock;
        this.onStandstill = onStandstill;
        this.pollNanos = config.pollInterval().toNanos();
        this.sessionNanos = config.sessionTimeout().toNanos();
        this.polledNanos = clock.nanoTime();
        this.lookedNanos = polledNanos;
    }

    /** The application is alive. Any thread. */
    public void polled() {
        polledNanos = clock.nanoTime();
    }

    /** Whether the application has not polled for too long. */
    boolean isLate(long now) {
        return now - polledNanos > pollNanos;
    }

    /** What that means. */
    RejectedException lateness() {
        return new RejectedException(
                ErrorCode.UNKNOWN_MEMBER,
                "the application did not poll for "
                        + Duration.ofNanos(pollNanos).toMillis()
                        + " ms, so its partitions were reassigned");
    }

    /** Whether this may be no member any more, without having heard of it. Any thread. */
    public boolean isDoubtful() {
        return doubtful || clock.nanoTime() - lookedNanos >= sessionNanos;
    }

    /** Completes when the coordinator has said, or does not for long. Any thread. */
    public CompletableFuture<Void> certainty() {
        CompletableFuture<Void> told = new CompletableFuture<>();
        loop.submit(() -> {
            look(clock.nanoTime());
            if (doubtful) {
                waiting.add(told);
            } else {
                told.complete(null);
            }
        });
        return told;
    }

    /** Called again and again, so that it is seen when nothing was. */
    void look(long now) {
        boolean stoodStill = now - lookedNanos >= sessionNanos;
        if (stoodStill) {
            doubtful = true;
            doubtfulSinceNanos = now;
        } else if (doubtful && now - doubtfulSinceNanos >= WORD_MAX.toNanos()) {
            settled();
        }
        lookedNanos = now;
        if (stoodStill) {
            onStandstill.run();
        }
    }

    /** The coordinator has spoken. */
    void settled() {
        if (doubtful) {
            doubtful = false;
            List<CompletableFuture<Void>> all = List.copyOf(waiting);
            waiting.clear();
            all.forEach(told -> told.complete(null));
        }
    }
}
