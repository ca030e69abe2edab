package io.kq.metadata.transaction;

import static io.kq.metadata.transaction.TransactionState.COMPLETE_COMMIT;
import static io.kq.metadata.transaction.TransactionState.EMPTY;
import static io.kq.metadata.transaction.TransactionState.ONGOING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.transaction.TransactionRequest.Abort;
import io.kq.metadata.transaction.TransactionRequest.Add;
import io.kq.metadata.transaction.TransactionRequest.End;
import io.kq.metadata.transaction.TransactionRequest.Init;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The transitions of one transactional id, with markers that arrive when the test says so. */
class TransactionProtocolTest {

    private static final Participants P0 =
            Participants.of(List.of(new TopicIdPartition(new UUID(1, 1), 0)), 5);
    private static final Participants GROUP = Participants.ofGroup("g");

    private Optional<Transaction> known = Optional.empty();
    private long nextProducerId = 7;

    private static ProducerEpoch producer(long id, int epoch) {
        return new ProducerEpoch(id, (short) epoch);
    }

    private TransactionStatus status() {
        return known.orElseThrow().status();
    }

    private Transition decide(TransactionRequest request) {
        Transition transition =
                TransactionProtocol.decide(
                        new TransactionProtocol.Input("t", known, OptionalLong.empty(), 1),
                        request);
        if (transition instanceof Transition.AwaitProducerId) {
            transition =
                    TransactionProtocol.decide(
                            new TransactionProtocol.Input(
                                    "t", known, OptionalLong.of(nextProducerId++), 1),
                            request);
        }
        if (transition instanceof Transition.Respond respond) {
            store(respond.status());
            known = known.map(one -> one.plus(respond.added()));
        } else {
            store(((Transition.AwaitMarkers) transition).status());
        }
        return transition;
    }

    private void store(TransactionStatus status) {
        known =
                Optional.of(
                        known.orElse(new Transaction("t", status, Participants.NONE)).with(status));
    }

    private Marker writeMarkers() {
        Marker marker = status().marker();
        store(status().completed());
        return marker;
    }

    private ProducerEpoch respond(TransactionRequest request) {
        return ((Transition.Respond) decide(request)).status().producer();
    }

    private static Init init() {
        return new Init(1_000, Optional.empty());
    }

    private static Init recover(ProducerEpoch current) {
        return new Init(1_000, Optional.of(current));
    }

    private ProducerEpoch open() {
        return respond(new Add(respond(init()), P0, false));
    }

    private void assertRejected(TransactionRequest request, ErrorCode code) {
        assertThatThrownBy(() -> decide(request))
                .isInstanceOfSatisfying(
                        RejectedException.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    private void startAt(int epoch, int number) {
        store(
                new TransactionStatus(
                        COMPLETE_COMMIT,
                        producer(1, epoch),
                        Optional.empty(),
                        new TransactionKey(1, number),
                        (short) epoch,
                        1_000,
                        0,
                        0));
    }

    @Test
    void aNewInstanceAbortsTheOpenTransactionAndFencesItsProducerForGood() {
        ProducerEpoch zombie = open();

        assertThat(decide(init())).isInstanceOf(Transition.AwaitMarkers.class);
        assertRejected(new End(zombie, false, true), ErrorCode.FENCED_PRODUCER_EPOCH);
        assertRejected(recover(zombie), ErrorCode.FENCED_PRODUCER_EPOCH);
        assertThat(writeMarkers())
                .isEqualTo(new Marker(new TransactionKey(7, 1), (short) 1, false, false));

        assertThat(respond(init())).isEqualTo(producer(7, 2));
        assertRejected(new Add(zombie, P0, false), ErrorCode.FENCED_PRODUCER_EPOCH);
        assertRejected(new Add(producer(8, 2), P0, false), ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void aRepeatedRecoveryBumpsTheEpochOnce() {
        ProducerEpoch first = respond(init());
        assertThat(respond(recover(first))).isEqualTo(producer(7, 1));
        decide(new Add(producer(7, 1), P0, false));

        assertThat(respond(recover(first))).isEqualTo(producer(7, 1));
        assertThat(status().state()).isEqualTo(ONGOING);
    }

    @Test
    void aRepeatedEndGetsTheSameEpochAndALateOneCannotEndTheNextTransaction() {
        End commit = new End(open(), true, true);
        ProducerEpoch next = respond(commit);
        assertThat(respond(commit)).isEqualTo(next).isEqualTo(producer(7, 1));
        assertRejected(new End(commit.producer(), false, true), ErrorCode.INVALID_TXN_STATE);
        assertThat(decide(new Add(next, P0, false))).isInstanceOf(Transition.AwaitMarkers.class);
        assertThat(writeMarkers())
                .isEqualTo(new Marker(new TransactionKey(7, 1), (short) 1, true, true));
        assertThat(respond(commit)).isEqualTo(next);

        decide(new Add(next, P0, false));
        assertRejected(commit, ErrorCode.FENCED_PRODUCER_EPOCH);
    }

    @Test
    void theExplicitPathKeepsItsEpochAndNumbersItsTransactions() {
        ProducerEpoch producer = open();
        assertThat(respond(new End(producer, true, false))).isEqualTo(producer);
        assertThat(writeMarkers())
                .isEqualTo(new Marker(new TransactionKey(7, 1), (short) 0, true, false));
        assertThat(respond(new End(producer, true, false))).isEqualTo(producer);
        assertRejected(new End(producer, false, false), ErrorCode.INVALID_TXN_STATE);

        decide(new Add(producer, GROUP, false));
        decide(new End(producer, false, false));
        assertThat(known.orElseThrow().participants()).isEqualTo(GROUP);
        assertThat(writeMarkers())
                .isEqualTo(new Marker(new TransactionKey(7, 2), (short) 0, false, false));
    }

    @Test
    void aVerificationOpensAndAddsNothing() {
        ProducerEpoch producer = respond(init());
        assertRejected(new Add(producer, P0, true), ErrorCode.INVALID_TXN_STATE);
        decide(new Add(producer, P0, false));
        assertThat(respond(new Add(producer, P0, true))).isEqualTo(producer);
        assertRejected(new Add(producer, GROUP, true), ErrorCode.INVALID_TXN_STATE);
        decide(new End(producer, true, false));
        assertRejected(new Add(producer, P0, true), ErrorCode.INVALID_TXN_STATE);
    }

    @Test
    void withoutAnOpenTransactionOnlyAnAbortWithAnEpochBumpSucceeds() {
        ProducerEpoch producer = respond(init());
        decide(new Add(producer, Participants.NONE, false));
        assertRejected(new End(producer, true, true), ErrorCode.INVALID_TXN_STATE);
        assertRejected(new End(producer, true, false), ErrorCode.INVALID_TXN_STATE);
        assertRejected(new End(producer, false, false), ErrorCode.INVALID_TXN_STATE);

        assertThat(respond(new End(producer, false, true))).isEqualTo(producer(7, 1));
        assertRejected(new Add(producer, P0, false), ErrorCode.FENCED_PRODUCER_EPOCH);
    }

    @Test
    void aProducerWhoseTransactionTimedOutCannotCommitButCanRecover() {
        ProducerEpoch producer = open();
        assertRejected(
                new Abort(Optional.of(new TransactionKey(7, 2))), ErrorCode.INVALID_TXN_STATE);
        decide(new Abort(Optional.of(new TransactionKey(7, 1))));

        assertThatThrownBy(() -> decide(new End(producer, true, true)))
                .hasMessageContaining("timeout of 1000 ms");
        assertRejected(new Add(producer, P0, false), ErrorCode.FENCED_PRODUCER_EPOCH);
        assertThat(respond(new End(producer, false, true))).isEqualTo(producer(7, 1));
        assertThat(writeMarkers().epoch()).isEqualTo((short) 1);
        assertThat(respond(recover(producer))).isEqualTo(producer(7, 1));
        assertThat(status().state()).isEqualTo(EMPTY);
    }

    @Test
    void aDecidedCommitCannotBeAborted() {
        decide(new End(open(), true, true));
        assertRejected(new Abort(Optional.empty()), ErrorCode.INVALID_TXN_STATE);
    }

    @Test
    void theLastEpochEndsWithAMarkerOfTheOldIdAndANewIdForTheProducer() {
        startAt(Short.MAX_VALUE - 1, 40);
        End commit = new End(respond(new Add(status().producer(), P0, false)), true, true);

        assertThat(respond(commit)).isEqualTo(producer(7, 0));
        assertThat(writeMarkers())
                .isEqualTo(new Marker(new TransactionKey(1, 41), Short.MAX_VALUE, true, true));
        assertThat(respond(commit)).isEqualTo(producer(7, 0));
        decide(new Add(producer(7, 0), P0, false));
        assertThat(status().latest()).isEqualTo(new TransactionKey(7, 1));
    }

    @Test
    void theCommitOfTheLastEpochCanBeRepeatedOnTheExplicitPath() {
        startAt(Short.MAX_VALUE - 1, 40);
        ProducerEpoch last = respond(new Add(status().producer(), P0, false));
        decide(new End(last, true, true));
        writeMarkers();
        TransactionStatus committed = status();

        respond(new End(last, true, false));

        assertThat(status()).isEqualTo(committed);
    }

    @Test
    void aProducerIdWithoutEpochsOrNumbersIsReplacedByInit() {
        startAt(Short.MAX_VALUE - 1, 40);
        assertThat(respond(init())).isEqualTo(producer(7, 0));

        startAt(3, Integer.MAX_VALUE);
        assertRejected(new Add(producer(1, 3), P0, false), ErrorCode.UNKNOWN_PRODUCER_ID);
        assertThat(respond(recover(producer(1, 3)))).isEqualTo(producer(8, 0));
        assertThat(respond(recover(producer(1, 3)))).isEqualTo(producer(8, 0));
    }
}
