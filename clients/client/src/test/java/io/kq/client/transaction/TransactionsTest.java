package io.kq.client.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.batch.ProducerIdentity;
import io.kq.client.batch.SendCallback;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What each error leads to. The test plays the coordinator and the batches. */
class TransactionsTest implements CoordinatorLink, TransactionBatches, Transactions.Waiter {

    private final RejectedException timedOut =
            new RejectedException(ErrorCode.DEADLINE_EXCEEDED, "no answer").indefinite();
    private final RejectedException fenced =
            new RejectedException(ErrorCode.FENCED_PRODUCER_EPOCH, "fenced");
    private static final Map<TopicPartition, GroupOffset> OFFSETS =
            Map.of(new TopicPartition("t", 0), GroupOffset.of(1));
    private static final GroupMetadata MEMBER = new GroupMetadata("g", "m", 1);

    private final Transactions transactions = new Transactions(this, this, this);
    private final List<String> requests = new ArrayList<>();
    private final Deque<RejectedException> errors = new ArrayDeque<>();
    private final Deque<SendCallback> queued = new ArrayDeque<>();
    private final List<String> outcomes = new ArrayList<>();
    private Runnable onSendNow = () -> drain(callback -> callback.onAcknowledged(0, 0));
    private int epoch = -1;

    private final SendCallback application =
            new SendCallback() {
                @Override
                public void onAcknowledged(int partition, long offset) {
                    outcomes.add("acknowledged");
                }

                @Override
                public void onFailed(RejectedException why) {
                    outcomes.add(why.code().name());
                }
            };

    private <T> CompletableFuture<T> respond(String request, T response) {
        requests.add(request);
        return errors.isEmpty() ? completedFuture(response) : failedFuture(errors.remove());
    }

    @Override
    public CompletableFuture<ProducerIdentity> init() {
        return respond("init", new ProducerIdentity(7, (short) 0));
    }

    @Override
    public CompletableFuture<Void> sendOffsets(
            ProducerIdentity producer,
            GroupMetadata consumer,
            Map<TopicPartition, GroupOffset> offsets) {
        return respond("offsets " + producer.epoch(), true).thenAccept(done -> {});
    }

    @Override
    public CompletableFuture<ProducerIdentity> end(ProducerIdentity producer, boolean commit) {
        return respond(
                (commit ? "commit " : "abort ") + producer.epoch(),
                new ProducerIdentity(7, (short) (producer.epoch() + 1)));
    }

    @Override
    public CompletableFuture<Void> useIdentity(ProducerIdentity identity) {
        assertThat(queued).as("records of the previous transaction").isEmpty();
        epoch = identity.epoch();
        return completedFuture(null);
    }

    @Override
    public void sendNow() {
        onSendNow.run();
    }

    @Override
    public void discard(RejectedException why) {
        drain(callback -> callback.onFailed(why));
    }

    private void drain(Consumer<SendCallback> outcome) {
        while (!queued.isEmpty()) {
            outcome.accept(queued.remove());
        }
    }

    @Override
    public <T> T await(CompletableFuture<T> result) {
        assertThat(result).as("the call would block").isDone();
        try {
            return result.join();
        } catch (CompletionException e) {
            throw (RejectedException) Objects.requireNonNull(e.getCause());
        }
    }

    @BeforeEach
    void begin() {
        transactions.init();
        transactions.begin();
        requests.clear();
    }

    private void send() {
        transactions.send(queued::add, application);
    }

    private void assertFails(
            ThrowingCallable call, ErrorCode code, boolean definite, TransactionState state) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error ->
                                assertThat(error)
                                        .returns(code, RejectedException::code)
                                        .returns(definite, RejectedException::definite));
        assertThat(transactions.state()).isEqualTo(state);
    }

    @Test
    void eachTransactionHasItsOwnEpochAndAnEmptyOneNeedsNoRequest() {
        send();
        transactions.commit();
        transactions.begin();
        transactions.sendOffsets(Map.of(), MEMBER);
        transactions.commit();
        transactions.begin();
        transactions.abort();
        transactions.begin();
        transactions.sendOffsets(OFFSETS, MEMBER);
        send();
        transactions.abort();

        assertThat(requests).containsExactly("commit 0", "offsets 1", "abort 1");
        assertThat(outcomes).containsExactly("acknowledged", "INVALID_TXN_STATE");
        assertThat(epoch).isEqualTo(2);
    }

    @Test
    void aRecordThatFailsDuringTheCommitPreventsIt() {
        send();
        send();
        onSendNow = () -> queued.remove().onFailed(timedOut);

        assertFails(
                transactions::commit,
                ErrorCode.DEADLINE_EXCEEDED,
                true,
                TransactionState.MUST_ABORT);
        send();
        transactions.abort();

        assertThat(outcomes).hasSize(3).containsOnly("DEADLINE_EXCEEDED");
        assertThat(requests).containsExactly("abort 0");
    }

    @Test
    void aSendThatThrowsPreventsTheCommit() {
        assertThatThrownBy(() ->
                        transactions.send(
                                callback -> {
                                    throw new ArithmeticException();
                                },
                                application))
                .isInstanceOf(ArithmeticException.class);

        assertFails(
                transactions::commit,
                ErrorCode.INVALID_ARGUMENT,
                true,
                TransactionState.MUST_ABORT);
    }

    @Test
    void aRecordThatIsQueuedAfterAFailureDoesNotReachTheNextTransaction() {
        send();
        transactions.send(
                late -> {
                    queued.remove().onFailed(timedOut);
                    queued.add(late);
                },
                application);

        transactions.abort();

        assertThat(outcomes).hasSize(2);
    }

    @Test
    void rejectedOffsetsPreventTheCommit() {
        errors.add(new RejectedException(ErrorCode.UNKNOWN_MEMBER, "evicted"));

        assertFails(
                () -> transactions.sendOffsets(OFFSETS, MEMBER),
                ErrorCode.UNKNOWN_MEMBER,
                true,
                TransactionState.MUST_ABORT);
        assertFails(
                transactions::commit, ErrorCode.UNKNOWN_MEMBER, true, TransactionState.MUST_ABORT);
        assertThat(requests).containsExactly("offsets 0");
    }

    @Test
    void aCommitWithAnUnknownOutcomeCanOnlyBeRepeated() {
        send();
        errors.add(timedOut);
        assertFails(
                transactions::commit,
                ErrorCode.DEADLINE_EXCEEDED,
                false,
                TransactionState.COMMITTING);

        for (ThrowingCallable call :
                List.<ThrowingCallable>of(transactions::abort, transactions::begin, this::send)) {
            assertThatThrownBy(call)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("call commitTransaction again");
        }
        transactions.commit();
        assertThat(requests).containsExactly("commit 0", "commit 0");
    }

    @Test
    void aFencedCommitIsFatal() {
        send();
        errors.add(fenced);

        assertFails(transactions::commit, fenced.code(), true, TransactionState.FAILED);
        assertFails(transactions::begin, fenced.code(), true, TransactionState.FAILED);
        send();
        assertThat(outcomes).endsWith(fenced.code().name());
    }

    @Test
    void aCommitThatIsFencedOnItsRetryStaysUnknown() {
        send();
        errors.addAll(List.of(timedOut, fenced));

        assertFails(transactions::commit, timedOut.code(), false, TransactionState.COMMITTING);
        assertFails(transactions::commit, fenced.code(), false, TransactionState.FAILED);
        assertFails(transactions::commit, fenced.code(), false, TransactionState.FAILED);
    }

    @Test
    void theProducerRecoversFromTheCoordinatorsAbort() {
        send();
        errors.addAll(List.of(timedOut, fenced.with("aborted", "true"), timedOut));

        assertFails(transactions::commit, timedOut.code(), false, TransactionState.COMMITTING);
        assertFails(transactions::commit, fenced.code(), true, TransactionState.MUST_ABORT);
        assertFails(transactions::abort, timedOut.code(), false, TransactionState.ABORTING);
        transactions.abort();
        assertThat(transactions.state()).isEqualTo(TransactionState.READY);
        assertThat(epoch).isEqualTo(1);
    }

    @Test
    void closingAbortsTheOpenTransactionOnce() {
        send();

        assertThat(transactions.close()).isCompleted();
        assertThat(transactions.close()).isCompleted();

        assertThat(requests).containsExactly("abort 0");
        assertThat(outcomes).containsExactly("NOT_READY");
    }
}
