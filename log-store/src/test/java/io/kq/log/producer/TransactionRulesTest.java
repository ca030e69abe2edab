package io.kq.log.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.producer.AppendOrigin.Enlisted;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** T5 and T7 of the invariants, on the producer table alone. */
class TransactionRulesTest {
    private static final long PRODUCER = 9;
    private static final int TRANSACTIONAL = 0x10;
    private static final AppendOrigin COORDINATOR = new AppendOrigin.Coordinator(false);

    private final ProducerTable table = new ProducerTable();
    private long end;
    private long nowMillis;

    private RecordBatchHeader header(long producer, int attributes, int epoch, int sequence) {
        return new RecordBatchHeader(
                end,
                100,
                0,
                (byte) 2,
                0,
                (short) attributes,
                0,
                0,
                0,
                producer,
                (short) epoch,
                sequence,
                1);
    }

    private void append(RecordBatchHeader header, AppendOrigin origin) {
        assertThat(table.judge(header, origin)).isEmpty();
        table.appended(header, nowMillis);
        end++;
    }

    private void write(long producer, int number, int epoch, int sequence) {
        append(
                header(producer, TRANSACTIONAL, epoch, sequence),
                new Enlisted(number, Integer.MAX_VALUE, false));
    }

    /** Returns whether a marker was appended. */
    private boolean mark(long producer, int number, int epoch, AppendOrigin origin) {
        Optional<TransactionMarker> admitted =
                table.judge(new TransactionMarker(producer, (short) epoch, false, number), origin);
        admitted.ifPresent(marker -> table.appended(marker, end++, nowMillis));
        return admitted.isPresent();
    }

    private boolean abort(int number, int epoch) {
        return mark(PRODUCER, number, epoch, COORDINATOR);
    }

    private static void assertRejected(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void aNewTransactionWaitsForTheMarkerOfAnInheritedOne() {
        write(PRODUCER, 1, 0, 0);
        table.inheritBefore(end);

        assertThat(table.needsEnlisting(header(PRODUCER, TRANSACTIONAL, 0, 0))).isTrue();
        assertRejected(ErrorCode.NOT_ENOUGH_REPLICAS, () -> write(PRODUCER, 2, 0, 0));

        assertThat(mark(PRODUCER, 1, 0, new AppendOrigin.Tier(end))).isTrue();
        write(PRODUCER, 2, 0, 0);
        assertThat(table.openTransactions()).containsEntry(PRODUCER, 2L);
    }

    @Test
    void aTransactionWhoseFirstBatchesWereInheritedCannotContinue() {
        write(PRODUCER, 1, 4, 0);
        mark(PRODUCER, 0, 4, AppendOrigin.OPERATOR);
        table.inheritBefore(end);

        AppendOrigin origin = new AppendOrigin.Continuing(new Enlisted(1, 0, false));
        assertRejected(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                () -> table.judge(header(PRODUCER, TRANSACTIONAL, 4, 1), origin));
        assertRejected(ErrorCode.FENCED_PRODUCER_EPOCH, () -> write(PRODUCER, 1, 3, 0));
    }

    @Test
    void onlyTheFirstBatchOfATransactionNeedsTheCoordinator() {
        RecordBatchHeader first = header(PRODUCER, TRANSACTIONAL, 0, 0);
        assertThat(table.needsEnlisting(first)).isTrue();
        assertRejected(ErrorCode.INVALID_TXN_STATE, () -> table.judge(first));
        write(PRODUCER, 1, 0, 0);

        RecordBatchHeader second = header(PRODUCER, TRANSACTIONAL, 0, 1);
        assertThat(table.needsEnlisting(second)).isFalse();
        assertThat(table.judge(second)).isEmpty();
        assertThat(table.needsEnlisting(header(PRODUCER, TRANSACTIONAL, 1, 0))).isTrue();
    }

    @Test
    void aBatchThatItsMarkerHasOvertakenOpensNothing() {
        abort(1, 0);

        // Retriable, because a deposed coordinator confirms the old number for a healthy producer.
        assertRejected(ErrorCode.NOT_ENOUGH_REPLICAS, () -> write(PRODUCER, 1, 0, 0));
        write(PRODUCER, 2, 0, 0);
    }

    @Test
    void theTierEndsATransactionOnlyIfItsProducerHasNotWrittenSince() {
        write(PRODUCER, 1, 0, 0);
        write(PRODUCER + 1, 1, 0, 0);
        AppendOrigin tier = new AppendOrigin.Tier(end);
        write(PRODUCER + 1, 2, 0, 1);

        assertThat(mark(PRODUCER, 0, 0, tier)).isTrue();
        assertRejected(ErrorCode.INVALID_TXN_STATE, () -> mark(PRODUCER + 1, 0, 0, tier));
        write(PRODUCER, 2, 0, 1);
        assertRejected(ErrorCode.INVALID_TXN_STATE, () -> mark(PRODUCER, 1, 0, tier));
        assertThat(table.openTransactions()).hasSize(2);
    }

    @Test
    void aLateCopyOfAMarkerDoesNotEndTheNextTransaction() {
        write(PRODUCER, 1, 0, 0);
        assertThat(abort(1, 0)).isTrue();
        write(PRODUCER, 2, 0, 1);

        assertThat(abort(1, 0)).isFalse();
        assertThat(table.openTransactions()).containsEntry(PRODUCER, 2L);
    }

    @Test
    void aLateMarkerDoesNotEndATransactionInALogThatLacksItsFirstCopy() {
        table.mayHaveForgotten();
        write(PRODUCER, 5, 4, 0);

        assertThat(abort(3, 3)).isFalse();
        assertThat(abort(4, 4)).as("the previous marker, which has this epoch").isFalse();
        assertThat(abort(5, 5)).isTrue();
    }

    @Test
    void aFollowerThatBecomesLeaderKnowsALateMarkerByItsEpoch() {
        table.appended(header(PRODUCER, TRANSACTIONAL, 4, 0), nowMillis);

        assertThat(abort(3, 3)).isFalse();
        assertThat(abort(5, 5)).isTrue();
    }

    @Test
    void aMarkerThatBumpedTheEpochDoesNotEndATransactionInThatEpoch() {
        AppendOrigin bumping = new AppendOrigin.Coordinator(true);
        table.appended(header(PRODUCER, TRANSACTIONAL, 4, 0), nowMillis);

        assertThat(mark(PRODUCER, 4, 4, bumping)).as("the previous marker").isFalse();
        assertThat(mark(PRODUCER, 5, 5, bumping)).isTrue();
    }

    @Test
    void aLogThatMayLackMarkersTrustsNoDeposedCoordinator() {
        RecordBatchHeader batch = header(PRODUCER, TRANSACTIONAL, 0, 0);
        Enlisted stale = new Enlisted(3, Integer.MAX_VALUE, true);
        table.mayHaveForgotten();
        assertRejected(ErrorCode.NOT_ENOUGH_REPLICAS, () -> table.judge(batch, stale));
        abort(1, 0);
        assertThat(table.detectsStaleConfirmation(PRODUCER)).as("after a late marker").isFalse();
        assertRejected(ErrorCode.NOT_ENOUGH_REPLICAS, () -> table.judge(batch, stale));

        write(PRODUCER, 2, 0, 0);
        abort(2, 0);
        assertThat(table.detectsStaleConfirmation(PRODUCER)).isTrue();
        append(header(PRODUCER, TRANSACTIONAL, 0, 1), stale);
    }

    @Test
    void aTransactionWhoseMarkerWasLostDoesNotBecomePartOfTheNext() {
        write(PRODUCER, 1, 0, 0);

        assertRejected(ErrorCode.NOT_ENOUGH_REPLICAS, () -> write(PRODUCER, 2, 1, 0));

        assertThat(abort(2, 2)).isTrue();
        assertThat(table.openTransactions()).isEmpty();
        write(PRODUCER, 3, 2, 0);
    }

    @Test
    void aMarkerWithAHigherEpochFencesAndRestartsSequences() {
        write(PRODUCER, 1, 0, 0);
        abort(1, 1);

        assertRejected(ErrorCode.FENCED_PRODUCER_EPOCH, () -> write(PRODUCER, 2, 0, 1));
        assertRejected(ErrorCode.OUT_OF_ORDER_SEQUENCE, () -> write(PRODUCER, 2, 1, 1));
        write(PRODUCER, 2, 1, 0);
    }

    @Test
    void anOpenTransactionTakesNoOtherBatchOfItsProducer() {
        write(PRODUCER, 1, 0, 0);

        assertRejected(ErrorCode.INVALID_TXN_STATE, () -> table.judge(header(PRODUCER, 0, 0, 1)));
        assertRejected(ErrorCode.INVALID_TXN_STATE, () -> table.judge(header(PRODUCER, 0, 1, 0)));
        assertThat(
                        ProducerTable.isNewAfter(
                                header(PRODUCER, TRANSACTIONAL, 0, 1), header(PRODUCER, 0, 0, 2)))
                .isFalse();
    }

    @Test
    void aForgottenProducerStartsWithItsLowestSequence() {
        table.mayHaveForgotten();
        Enlisted enlisted = new Enlisted(2, 17, false);
        assertRejected(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                () -> table.judge(header(PRODUCER, TRANSACTIONAL, 0, 18), enlisted));

        abort(1, 0);

        assertRejected(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                () -> table.judge(header(PRODUCER, TRANSACTIONAL, 0, 18), enlisted));
        append(header(PRODUCER, TRANSACTIONAL, 0, 17), enlisted);
    }

    @Test
    void anOperatorAbortsOnlyWhatItHasSeenAndDoesNotFenceTheCoordinator() {
        abort(4, 2);
        write(PRODUCER, 5, 2, 0);
        assertRejected(
                ErrorCode.FENCED_PRODUCER_EPOCH, () -> mark(PRODUCER, 4, 1, AppendOrigin.OPERATOR));
        assertRejected(
                ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                () -> mark(PRODUCER, 3, 2, AppendOrigin.OPERATOR));

        assertThat(mark(PRODUCER, Integer.MAX_VALUE, 2, AppendOrigin.OPERATOR)).isTrue();

        assertThat(table.openTransactions()).isEmpty();
        assertThat(mark(PRODUCER, 4, 2, AppendOrigin.OPERATOR)).isFalse();
        assertThat(abort(5, 3)).isTrue();
    }

    @Test
    void aTransactionIsDecidedOnceItsMarkerIsBelowTheHighWatermark() {
        write(PRODUCER, 1, 0, 0);
        abort(1, 1);

        assertThat(table.lastStableOffset(1)).isZero();
        assertThat(ProducerTable.from(table.snapshot(end)).lastStableOffset(1)).isZero();
        assertThat(table.lastStableOffset(2)).isEqualTo(2);
    }

    @Test
    void aReplicaThatWasNeverAskedStaysSafeAndIsExactNearTheEnd() {
        for (int i = 0; i < 3 * TransactionLedger.ENDED_MAX; i++) {
            write(PRODUCER, i + 1, 0, i);
            abort(i + 1, 0);
        }
        assertThat(table.snapshot(end).transactions().ended()).hasSize(TransactionLedger.ENDED_MAX);

        for (long highWatermark = 0; highWatermark <= end; highWatermark++) {
            long exact = highWatermark - highWatermark % 2;
            long lowest = end - highWatermark < TransactionLedger.ENDED_MAX ? exact : 0;
            assertThat(table.lastStableOffset(highWatermark)).isBetween(lowest, exact);
        }
    }

    @Test
    void openTransactionsAndRecentMarkersAreNotForgotten() {
        write(1, 1, 0, 0);
        mark(2, 1, 0, COORDINATOR);
        nowMillis = Duration.ofHours(1).toMillis();
        mark(3, 1, 0, COORDINATOR);

        table.forgetAllBut(0);
        assertThat(table.snapshot(end).producers()).containsOnlyKeys(1L, 3L);

        table.expire(Duration.ofDays(9).toMillis(), Duration.ofDays(1));
        assertThat(table.snapshot(end).producers()).containsOnlyKeys(1L);
    }

    @Test
    void aSnapshotHoldsTheTransactionsAndDamageToItIsSeen() {
        write(1, 1, 0, 0);
        write(PRODUCER, 1, 0, 0);
        abort(1, 1);
        ProducerSnapshot snapshot = table.snapshot(end);

        byte[] bytes = ProducerSnapshotCodec.encode(snapshot);

        assertThat(ProducerSnapshotCodec.decode(bytes)).hasValue(snapshot);
        assertThat(snapshot.transactions().aborts())
                .containsExactly(new AbortedTransaction(PRODUCER, 1, 2, 0));
        for (int i = 0; i < bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i] ^= 0x10;
            assertThat(ProducerSnapshotCodec.decode(damaged)).as("byte " + i).isEmpty();
            assertThat(ProducerSnapshotCodec.decode(Arrays.copyOf(bytes, i)))
                    .as("cut to " + i)
                    .isEmpty();
        }
    }

    @Test
    void aLogWithoutTransactionsKeepsSnapshotVersion1() {
        byte[] version1 =
                HexFormat.of()
                        .parseHex(
                                "4b5150530100000000000000010000000001"
                                        + "00000000000000090003000000000000000001"
                                        + "000000000000000000000000000000000000000000000001"
                                        + "4dce6859");
        append(header(PRODUCER, 0, 3, 0), AppendOrigin.PRODUCER);

        // Earlier releases stop reading before the fingerprint, and find the CRC at the end.
        assertThat(ProducerSnapshotCodec.encode(table.snapshot(end)))
                .startsWith(Arrays.copyOf(version1, version1.length - Integer.BYTES))
                .hasSize(version1.length + Long.BYTES);
        ProducerSnapshot released = ProducerSnapshotCodec.decode(version1).orElseThrow();
        assertThat(ProducerSnapshotCodec.encode(released)).isEqualTo(version1);
        assertThat(ProducerTable.from(released).judge(header(PRODUCER, 0, 3, 0))).isPresent();
    }
}
