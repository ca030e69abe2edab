package io.kq.client.share;

import io.kq.protocol.TopicPartition;
import java.time.Duration;

/** One delivery of a record, and this client's estimate of its lock. Changed on the loop. */
public final class RecordLock {

    private final ShareLink.Acquired acquired;
    private final Duration duration;
    private final long receivedNanos;
    private long lockedNanos;

    RecordLock(ShareLink.Acquired acquired, Duration duration, long nowNanos) {
        this.acquired = acquired;
        this.duration = duration;
        this.receivedNanos = nowNanos;
        this.lockedNanos = nowNanos;
    }

    public ShareLink.Acquired acquired() {
        return acquired;
    }

    public Duration duration() {
        return duration;
    }

    TopicPartition partition() {
        return acquired.partition();
    }

    long offset() {
        return acquired.record().offset();
    }

    Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - receivedNanos);
    }

    void renewed(long nowNanos) {
        lockedNanos = nowNanos;
    }

    boolean isExpired(long nowNanos) {
        return nowNanos - lockedNanos >= duration.toNanos();
    }

    /** After a third of the duration, which leaves time for retries. */
    boolean isDueForRenewal(long nowNanos) {
        return nowNanos - lockedNanos >= duration.toNanos() / 3;
    }
}
