package io.kq.metadata.transaction;

import static io.kq.metadata.transaction.TransactionState.COMPLETE_ABORT;
import static io.kq.metadata.transaction.TransactionState.EMPTY;
import static io.kq.metadata.transaction.TransactionState.ONGOING;
import static io.kq.metadata.transaction.TransactionState.PREPARE_ABORT;
import static io.kq.metadata.transaction.TransactionState.PREPARE_COMMIT;

import io.kq.metadata.transaction.TransactionProtocol.Input;
import io.kq.metadata.transaction.TransactionRequest.Abort;
import io.kq.metadata.transaction.TransactionRequest.Add;
import io.kq.metadata.transaction.TransactionRequest.End;
import io.kq.metadata.transaction.TransactionRequest.Init;
import io.kq.metadata.transaction.TransactionStatus.Cause;
import io.kq.metadata.transaction.TransactionStatus.Predecessor;
import io.kq.metadata.transaction.Transition.AwaitMarkers;
import io.kq.metadata.transaction.Transition.AwaitProducerId;
import io.kq.metadata.transaction.Transition.Respond;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** One decision of {@link TransactionProtocol}. Pure. */
final class TransactionStep {

    private static final long NOT_STARTED = -1;

    private final Input input;
    private final String id;

    TransactionStep(Input input) {
        this.input = input;
        this.id = input.transactionalId();
    }

    Transition decide(TransactionRequest request) {
        if (request instanceof Init init) {
            return input.known()
                    .map(known -> init(known.status(), init))
                    .orElseGet(() -> create(init));
        }
        if (request instanceof Abort abort) {
            return abort(
                    input.known().orElseThrow(() -> TransactionErrors.notFound(id)).status(),
                    abort);
        }
        Transaction known = input.known().orElseThrow(() -> TransactionErrors.unknownProducer(id));
        return request instanceof Add add ? add(known, add) : end(known.status(), (End) request);
    }

    private Transition create(Init request) {
        return withNewId(
                producer -> initialized(producer, TransactionKey.none(producer.id()), request));
    }

    private Transition init(TransactionStatus status, Init request) {
        ProducerEpoch sender = request.current().orElse(status.producer());
        if (!sender.equals(status.producer())) {
            return resume(status, sender, request);
        }
        if (status.state().isCompleting()) {
            return new AwaitMarkers(status);
        }
        if (status.state() == ONGOING) {
            Optional<Cause> cause = request.current().map(own -> Cause.ABORT);
            return withNextEpoch(
                    status, next -> new AwaitMarkers(bumped(status, PREPARE_ABORT, next, cause)));
        }
        return withNextEpoch(status, next -> initialized(next, status.latest(), request));
    }

    /**
     * The predecessor gets the current epoch, which is meant for it. Another bump would let a
     * delayed duplicate of this request fence the producer that sent it.
     */
    private Transition resume(TransactionStatus status, ProducerEpoch sender, Init request) {
        Cause cause = status.replacementOf(sender).orElseThrow(() -> TransactionErrors.fenced(id));
        if (status.state().isCompleting()) {
            return new AwaitMarkers(status);
        }
        return cause == Cause.ABORT && status.state().isIdle()
                ? initialized(status.producer(), status.latest(), request)
                : new Respond(status);
    }

    private Transition initialized(ProducerEpoch producer, TransactionKey latest, Init request) {
        return new Respond(
                new TransactionStatus(
                        EMPTY,
                        producer,
                        request.current().map(sender -> new Predecessor(sender, Cause.INIT)),
                        latest,
                        producer.epoch(),
                        request.timeoutMillis(),
                        NOT_STARTED,
                        input.nowMillis()));
    }

    private Transition add(Transaction known, Add request) {
        TransactionStatus status = known.status();
        requireCurrent(status, request.producer());
        if (status.state() == ONGOING && known.participants().containsAll(request.participants())) {
            return new Respond(status);
        }
        if (request.verifyOnly()) {
            throw TransactionErrors.notIncluded(id);
        }
        if (request.participants().isEmpty()) {
            return new Respond(status);
        }
        if (status.state().isCompleting()) {
            return new AwaitMarkers(status);
        }
        if (status.state() == ONGOING) {
            return new Respond(status, request.participants());
        }
        if (status.isOutOfNumbers()) {
            throw TransactionErrors.outOfNumbers(id);
        }
        return new Respond(status.opened(input.nowMillis()), request.participants());
    }

    private Transition end(TransactionStatus status, End request) {
        if (isRepeated(status, request)) {
            return requireOutcome(status, request);
        }
        requireCurrent(status, request.producer());
        if (status.state() == ONGOING) {
            TransactionState next = request.commit() ? PREPARE_COMMIT : PREPARE_ABORT;
            return request.bumpEpoch()
                    ? endAndBump(status, next, Cause.END)
                    : new Respond(endInSameEpoch(status, next));
        }
        if (!request.bumpEpoch()) {
            return requireOutcome(status, request);
        }
        if (request.commit()) {
            throw TransactionErrors.notOpen(id, status.state());
        }
        // The producer does not know whether a write is still on its way. The bump fences it.
        return status.state().isCompleting()
                ? new AwaitMarkers(status)
                : endAndBump(status, COMPLETE_ABORT, Cause.END);
    }

    /**
     * Whether the epoch was bumped by this very request, or by an abort that it agrees with. The
     * repetition need not ask for the bump: a restarted Flink job sends it on the explicit path.
     */
    private static boolean isRepeated(TransactionStatus status, End request) {
        boolean agreesWithAbort = request.bumpEpoch() && !request.commit();
        return status.state() != ONGOING
                && status.replacementOf(request.producer())
                        .filter(cause ->
                                cause == Cause.END || (cause == Cause.ABORT && agreesWithAbort))
                        .isPresent();
    }

    private Transition requireOutcome(TransactionStatus status, End request) {
        if (!status.state().hasOutcome(request.commit())) {
            throw TransactionErrors.notOpen(id, status.state());
        }
        return new Respond(status);
    }

    private Transition abort(TransactionStatus status, Abort request) {
        boolean named = request.transaction().map(status.latest()::equals).orElse(true);
        if (named && status.state().hasOutcome(false)) {
            return new Respond(status);
        }
        if (!named || status.state() != ONGOING) {
            throw TransactionErrors.notOpen(id, status.state());
        }
        return endAndBump(status, PREPARE_ABORT, Cause.ABORT);
    }

    private void requireCurrent(TransactionStatus status, ProducerEpoch sender) {
        if (sender.equals(status.producer())) {
            return;
        }
        Optional<Cause> cause = status.replacementOf(sender);
        if (cause.equals(Optional.of(Cause.ABORT))) {
            throw TransactionErrors.aborted(id, status.timeoutMillis());
        }
        throw sender.id() == status.producer().id() || cause.isPresent()
                ? TransactionErrors.fenced(id)
                : TransactionErrors.unknownProducer(id);
    }

    private Transition endAndBump(TransactionStatus status, TransactionState state, Cause cause) {
        return withNextEpoch(
                status, next -> new Respond(bumped(status, state, next, Optional.of(cause))));
    }

    /**
     * The markers get the next epoch of the old producer id, even if the producer moves to a new
     * id.
     *
     * @param cause empty if the current producer is fenced for good
     */
    private TransactionStatus bumped(
            TransactionStatus status,
            TransactionState state,
            ProducerEpoch next,
            Optional<Cause> cause) {
        return new TransactionStatus(
                state,
                next,
                cause.map(why -> new Predecessor(status.producer(), why)),
                status.latest(),
                status.producer().next().epoch(),
                status.timeoutMillis(),
                status.startedAtMillis(),
                input.nowMillis());
    }

    private TransactionStatus endInSameEpoch(TransactionStatus status, TransactionState state) {
        return new TransactionStatus(
                state,
                status.producer(),
                Optional.empty(),
                status.latest(),
                status.producer().epoch(),
                status.timeoutMillis(),
                status.startedAtMillis(),
                input.nowMillis());
    }

    private Transition withNextEpoch(
            TransactionStatus status, Function<ProducerEpoch, Transition> then) {
        return status.producer().isExhausted() || status.isOutOfNumbers()
                ? withNewId(then)
                : then.apply(status.producer().next());
    }

    private Transition withNewId(Function<ProducerEpoch, Transition> then) {
        OptionalLong unused = input.unusedProducerId();
        return unused.isPresent()
                ? then.apply(ProducerEpoch.first(unused.getAsLong()))
                : new AwaitProducerId();
    }
}
