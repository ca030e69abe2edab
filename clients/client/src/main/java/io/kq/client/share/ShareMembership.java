package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a consumer in its group while its application is active. Kafka's clients read only the
 * partitions that are assigned to them, so a member that stalls must not keep its own. On the loop.
 */
public final class ShareMembership {

    private static final Logger LOG = LoggerFactory.getLogger(ShareMembership.class);

    private final EventLoop loop;
    private final Clock clock;
    private final ShareLink link;
    private final ShareConfig config;

    /** The open call, or the timer of the next one; null: the consumer is not trying. */
    private @Nullable Cancellable attempt;

    private Cancellable idleCheck = () -> {};
    private CompletableFuture<Void> joined = new CompletableFuture<>();
    private volatile @Nullable RejectedException trouble;
    private volatile boolean hasJoined;
    private long activeNanos;
    private int failures;

    public ShareMembership(EventLoop loop, Clock clock, ShareLink link, ShareConfig config) {
        this.loop = loop;
        this.clock = clock;
        this.link = link;
        this.config = config;
    }

    /**
     * Joins unless it has. The future stays complete while a broken call is reopened, because
     * records do not depend on that call. It fails if the group rejects the member.
     */
    CompletableFuture<Void> require() {
        markActive();
        CompletableFuture<Void> result = joined;
        if (attempt == null && !result.isCompletedExceptionally()) {
            open();
            checkIdleIn(config.pollInterval());
        }
        return result;
    }

    /** Lets the next {@link #require} try again, once a poll has reported the rejection. */
    void forgetRejection() {
        if (joined.isCompletedExceptionally()) {
            joined = new CompletableFuture<>();
        }
    }

    /** Whether it is neither a member nor trying to become one. */
    boolean hasLeft() {
        return attempt == null;
    }

    void markActive() {
        activeNanos = clock.nanoTime();
    }

    /** Why the consumer is not in its group, though it tries. Any thread. */
    public Optional<RejectedException> trouble() {
        return Optional.ofNullable(trouble);
    }

    /** Whether it has ever been a member. Any thread. */
    public boolean hasJoined() {
        return hasJoined;
    }

    /** Ends the call, upon which the node releases the member's records. */
    public void stop() {
        idleCheck.cancel();
        if (attempt != null) {
            attempt.cancel();
            attempt = null;
        }
        joined = new CompletableFuture<>();
    }

    private void open() {
        attempt = link.join(this::onJoined, this::onEnded);
    }

    private void onJoined() {
        failures = 0;
        trouble = null;
        hasJoined = true;
        joined.complete(null);
    }

    private void onEnded(RejectedException why) {
        trouble = why;
        // A node that is not upgraded yet says nothing about the others.
        boolean olderNode = why.code() == ErrorCode.UNSUPPORTED;
        if (Retry.isTransient(why) || olderNode) {
            attempt = loop.schedule(Retry.pause(failures++), this::open);
            return;
        }
        CompletableFuture<Void> awaited = joined;
        stop();
        joined = CompletableFuture.failedFuture(why);
        awaited.completeExceptionally(why);
    }

    private void checkIdleIn(Duration delay) {
        idleCheck = loop.schedule(delay, this::checkIdle);
    }

    private void checkIdle() {
        Duration left = config.pollInterval().minusNanos(clock.nanoTime() - activeNanos);
        if (!joined.isDone()) {
            // A long poll may be waiting for the join, and nothing else would wake it.
            checkIdleIn(config.pollInterval());
        } else if (left.isNegative() || left.isZero()) {
            LOG.warn(
                    "Left the share group until the next poll: the application was inactive for"
                            + " max.poll.interval.ms group={} intervalMs={}",
                    config.groupId(),
                    config.pollInterval().toMillis());
            stop();
        } else {
            checkIdleIn(left);
        }
    }
}
