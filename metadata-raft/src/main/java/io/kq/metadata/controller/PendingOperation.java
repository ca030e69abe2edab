package io.kq.metadata.controller;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MetadataImage.RequestResult;
import io.kq.metadata.record.MetadataRecord.RequestAnswered;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An operation in the controller's queue, with the callbacks for its outcome. Used only on the
 * controller's event loop.
 */
final class PendingOperation<R> {

    private final Decision.Decider<R> decider;
    private final Optional<UUID> requestId;
    private final RequestReplies.@Nullable Kind<R> replyKind;
    private final Outcome<R> outcome;
    private final boolean fromClient;

    private PendingOperation(
            Decision.Decider<R> decider,
            Optional<UUID> requestId,
            RequestReplies.@Nullable Kind<R> replyKind,
            Outcome<R> outcome,
            boolean fromClient) {
        this.fromClient = fromClient;
        this.decider = decider;
        this.requestId = requestId;
        this.replyKind = replyKind;
        this.outcome = outcome;
    }

    /**
     * Creates an operation whose response is not stored: one of the controller's own, or an
     * idempotent one.
     */
    static <R> PendingOperation<R> internal(Decision.Decider<R> decider, Outcome<R> outcome) {
        return new PendingOperation<>(decider, Optional.empty(), null, outcome, false);
    }

    /** Creates an operation that the caller may retry with the same request id. */
    static <R> PendingOperation<R> requested(
            Optional<UUID> requestId,
            RequestReplies.Kind<R> kind,
            Decision.Decider<R> decider,
            Outcome<R> outcome) {
        return new PendingOperation<>(decider, requestId, kind, outcome, false);
    }

    /** Returns a copy that is queued behind the operations of the controller and of brokers. */
    PendingOperation<R> fromClient() {
        return new PendingOperation<>(decider, requestId, replyKind, outcome, true);
    }

    boolean isFromClient() {
        return fromClient;
    }

    void refuse(RejectedException error) {
        outcome.onRefusal().accept(error);
    }

    Optional<UUID> requestId() {
        return requestId;
    }

    /**
     * Decides the operation, or returns the stored response if the request is a retry. The response
     * is stored in the same batch as the effect, so a request takes effect at most once, even
     * across controllers (invariant M8).
     *
     * @throws RejectedException if the operation is rejected
     */
    Decided<R> decide(MetadataImage image, Turn turn) {
        RequestReplies.Kind<R> kind = replyKind;
        if (requestId.isEmpty() || kind == null) {
            return new Decided<>(this, decider.decide(image, turn));
        }
        UUID id = requestId.get();
        RequestResult stored = image.requests().get(id);
        if (stored != null) {
            return new Decided<>(this, Decision.nothing(kind.fromBytes(stored.result(), image)));
        }
        Decision<R> decision = decider.decide(image, turn);
        if (decision.records().isEmpty() || !decision.finished()) {
            return new Decided<>(this, decision);
        }
        return new Decided<>(
                this,
                decision.and(
                        new RequestAnswered(id, kind.toBytes(decision.reply()), turn.nowMillis())));
    }

    /** An operation and its decision. */
    record Decided<R>(PendingOperation<R> operation, Decision<R> decision) {
        void answer() {
            operation.outcome.onReply().accept(decision.reply());
        }
    }
}
