package io.kq.metadata.coordinator;

import io.kq.metadata.record.Capability;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.TransactionRecord.ParticipantsAdded;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionErrors;
import io.kq.metadata.transaction.TransactionProtocol;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.metadata.transaction.Transition;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import io.kq.runtime.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Applies {@link TransactionProtocol} to one request, checks the shard's limits, and returns the
 * resulting records.
 *
 * <p>Every response and every error waits for a log entry that confirms the leadership. A deposed
 * coordinator could otherwise fence a valid producer, or respond to a commit with the outcome of
 * the previous transaction.
 *
 * @param completion moves a transaction to its completed state if all its markers are written. That
 *     state is stored with this request, so a transaction costs two log entries and not three.
 * @param unusedProducerId present when the request is retried after {@link
 *     Transition.AwaitProducerId}
 */
record TransactionDecision(
        GroupDecisions limits,
        UnaryOperator<Transaction> completion,
        String id,
        TransactionRequest request,
        OptionalLong unusedProducerId)
        implements ShardOperation<TransactionDecision.Result> {

    /**
     * Either a transition or a rejection.
     *
     * @param changed whether the transition changed the state
     */
    record Result(
            Optional<Transition> transition,
            Optional<RejectedException> rejection,
            boolean changed) {}

    TransactionDecision with(long producerId) {
        return new TransactionDecision(
                limits, completion, id, request, OptionalLong.of(producerId));
    }

    @Override
    public boolean isPartial() {
        return request instanceof TransactionRequest.Add;
    }

    @Override
    public Decided<Result> decide(ShardImage image, long nowMillis) {
        Capability.TRANSACTIONS.require(limits.metadataVersion(), "A transaction");
        Optional<Transaction> stored = image.transactions().get(id);
        Optional<Transaction> known = stored.map(completion);
        Transition transition;
        try {
            transition =
                    TransactionProtocol.decide(
                            new TransactionProtocol.Input(id, known, unusedProducerId, nowMillis),
                            request);
            requireMemory(image, stored.isEmpty(), transition);
        } catch (RejectedException rejection) {
            return new Decided<>(
                    List.of(), new Result(Optional.empty(), Optional.of(rejection), false), true);
        }
        List<ShardRecord> changes = changes(known.map(Transaction::status), transition);
        List<ShardRecord> records = new ArrayList<>();
        if (!known.map(Transaction::state).equals(stored.map(Transaction::state))) {
            records.add(new TransactionChanged(id, known.orElseThrow().status()));
        }
        records.addAll(changes);
        return new Decided<>(
                records,
                new Result(Optional.of(transition), Optional.empty(), !changes.isEmpty()),
                transition instanceof Transition.Respond);
    }

    /** Existing ids may exceed the limit by half, so that their producers keep working. */
    private void requireMemory(ShardImage image, boolean isNewId, Transition transition) {
        ShardLimits shard = limits.limits();
        Usage usage = shard.transactions(image);
        boolean addsParticipants =
                transition instanceof Transition.Respond respond && !respond.added().isEmpty();
        if ((isNewId && usage.used() >= shard.limit(usage))
                || (addsParticipants && usage.used() >= shard.limitWithReserve(usage, 2))) {
            throw TransactionErrors.outOfMemory(shard.limit(usage));
        }
    }

    /**
     * Asserts that a transaction in PREPARE_COMMIT or PREPARE_ABORT does not change until its
     * markers are written, and that a producer's epoch never decreases (invariants T3 and T5).
     */
    private void checkChange(TransactionStatus old, TransactionStatus next) {
        Invariant.check(
                !old.state().isCompleting(),
                "a decided transaction would change: %s to %s",
                id,
                next);
        if (old.producer().id() == next.producer().id()) {
            Invariant.checkOrder(
                    old.producer().epoch(),
                    next.producer().epoch(),
                    "old <= new producer epoch",
                    id);
        }
    }

    private List<ShardRecord> changes(Optional<TransactionStatus> before, Transition transition) {
        List<ShardRecord> records = new ArrayList<>();
        Consumer<TransactionStatus> store =
                status -> {
                    if (!before.equals(Optional.of(status))) {
                        before.ifPresent(old -> checkChange(old, status));
                        records.add(new TransactionChanged(id, status));
                    }
                };
        if (transition instanceof Transition.AwaitMarkers await) {
            store.accept(await.status());
        } else if (transition instanceof Transition.Respond respond) {
            store.accept(respond.status());
            if (!respond.added().isEmpty()) {
                records.add(new ParticipantsAdded(id, respond.added()));
            }
        }
        return records;
    }
}
