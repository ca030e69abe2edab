package io.kq.broker.tiering;

import io.kq.metadata.decision.TierCommit;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The one commit of a partition's pointer that the image does not show yet. It is sent again until
 * the image shows it or something later, so an unknown outcome needs no resolution. One thread at a
 * time changes it; any may read it.
 */
final class PendingCommit {

    /** Tiering may be turned off and on before the image has shown an accepted commit. */
    private static final Duration RESEND_AFTER = Duration.ofSeconds(10);

    /**
     * The long backoffs are for the store. A commit must follow soon after a controller returns.
     */
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(2);

    private record Sent(
            TierCommit commit,
            Predicate<TierPointer> isShown,
            CompletableFuture<Void> reply,
            Moment sentAt,
            Moment firstSentAt) {

        boolean isSettled(Optional<TierPointer> pointer) {
            return pointer.map(isShown::test).orElse(commit instanceof TierCommit.Publish);
        }
    }

    private final LedLog log;
    private final TierServices services;
    private final Backoff backoff;
    private volatile @Nullable Sent pending;

    PendingCommit(LedLog log, TierServices services, Backoff backoff) {
        this.log = log;
        this.services = services;
        this.backoff = backoff;
    }

    boolean exists() {
        return pending != null;
    }

    /** Across retries. */
    Optional<WorkAge> age(long nowNanos) {
        return Optional.ofNullable(pending)
                .filter(sent -> !sent.isSettled(services.image().get().tiers().pointer(log.id())))
                .map(sent -> Math.max(0, nowNanos - sent.firstSentAt().nanos()))
                .map(nanos -> new WorkAge("", Duration.ofNanos(nanos)));
    }

    /** Whether it must be retried even during a backoff. */
    boolean isOverdue(Moment now) {
        Sent sent = pending;
        return sent != null && now.isAtLeast(BACKOFF_MAX, sent.sentAt());
    }

    /** Sends the commit again if that is due. Returns whether none is pending any more. */
    boolean settle(Optional<TierPointer> pointer, Moment now) {
        Sent sent = pending;
        if (sent == null || sent.isSettled(pointer)) {
            if (sent != null && sent.commit() instanceof TierCommit.Publish) {
                backoff.succeeded();
            }
            pending = null;
            return true;
        }
        Throwable failure = sent.reply().handle((done, thrown) -> thrown).getNow(null);
        if (failure != null) {
            backoff.failed(RejectionCodec.fromThrowable(failure), now);
        }
        if (failure != null
                || (sent.reply().isDone() && now.isAtLeast(RESEND_AFTER, sent.sentAt()))) {
            send(sent.commit(), sent.isShown(), now);
        }
        return false;
    }

    void advanceStart(long offset, Moment now) {
        send(
                new TierCommit.AdvanceStart(log.id(), log.leaderEpoch(), offset),
                shown -> shown.startOffset() >= offset,
                now);
    }

    void publish(TierPointer before, TierPointer next, Moment now) {
        send(
                new TierCommit.Publish(log.id(), log.leaderEpoch(), next),
                shown ->
                        shown.generation() != before.generation()
                                || shown.sequence() > before.sequence(),
                now);
    }

    private void send(TierCommit commit, Predicate<TierPointer> isShown, Moment now) {
        Sent earlier = pending;
        Invariant.check(
                earlier == null || earlier.commit().equals(commit),
                "a second tier commit would be pending: %s",
                commit);
        Moment first = earlier == null ? now : earlier.firstSentAt();
        pending = new Sent(commit, isShown, services.commits().apply(commit), now, first);
    }
}
