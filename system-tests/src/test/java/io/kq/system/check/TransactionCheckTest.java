package io.kq.system.check;

import static io.kq.system.check.ScriptedTransactions.COMPACTED;
import static io.kq.system.check.ScriptedTransactions.DROPPED;
import static io.kq.system.check.ScriptedTransactions.INPUT;
import static io.kq.system.check.ScriptedTransactions.OUTPUT;
import static io.kq.system.check.ScriptedTransactions.TRIMMED;
import static io.kq.system.check.Verdicts.breaks;
import static io.kq.system.check.Verdicts.isGood;
import static io.kq.system.history.TransactionEvent.NO_SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.history.Event.Mark;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.TransactionEvent.Result;
import io.kq.system.history.WrittenValue;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid transactional histories pass, and each planted anomaly breaks exactly its invariant. */
class TransactionCheckTest {

    @TempDir private Path directory;

    private final ScriptedTransactions history = new ScriptedTransactions();

    /** What a conclusive run needs: a copy, an abort and a zombie. */
    @BeforeEach
    void beginValidly() {
        history.commit(history.copying(history.committed(INPUT)));
        int aborted = history.begin();
        history.write(aborted, INPUT);
        history.abort(aborted);
        int zombie = history.begin(history.init("taken"));
        history.write(zombie, INPUT);
        history.init("taken");
        history.tell(zombie, true, Result.UNKNOWN);
    }

    private Verdict finished() throws IOException {
        history.finish();
        return history.check(directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnknownCommitMayGoEitherWay(boolean applied) throws IOException {
        int transaction = history.copying(history.committed(INPUT));
        history.write(transaction, COMPACTED);
        history.tell(transaction, true, Result.UNKNOWN);
        history.tell(transaction, true, Result.REJECTED);
        if (applied) {
            history.apply(transaction);
        }
        isGood(finished());
    }

    @Test
    void recordsMayBeReadBeforeTheCommitIsAnswered() throws IOException {
        int transaction = history.begin();
        long value = history.write(transaction, OUTPUT);
        history.add(new TransactionEvent.Ending(0, transaction, true));
        history.apply(transaction);
        history.read(value, true);
        isGood(finished());
    }

    @Test
    void readUncommittedMayReturnOpenAndAbortedRecords() throws IOException {
        int transaction = history.begin();
        long value = history.write(transaction, OUTPUT);
        history.read(value, false);
        history.abort(transaction);
        history.read(value, false);
        isGood(finished());
    }

    @Test
    void cleanupMayRemoveSupersededAndDeletedRecords() throws IOException {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        history.write(transaction, DROPPED);
        long superseded = history.write(transaction, COMPACTED, 7);
        long latest = history.write(transaction, COMPACTED, 7);
        long deleted = history.write(transaction, TRIMMED);
        long kept = history.write(transaction, TRIMMED);
        history.commit(transaction);
        history.hide(superseded);
        history.deleteThrough(deleted);
        history.read("tail", true, 0, latest);
        history.read("tail", true, 0, kept);
        isGood(finished());
    }

    @Test
    void aScanNeedNotHaveWhatIsCommittedAfterIt() throws IOException {
        history.scan();
        history.committed(OUTPUT);
        isGood(finished());
    }

    @Test
    void aCommitThatRacesWithFencingMaySucceed() throws IOException {
        int transaction = history.begin(history.init("shared"));
        history.write(transaction, OUTPUT);
        int successor = history.initializing("shared");
        history.commit(transaction);
        history.add(new TransactionEvent.Initialized(0, successor));
        isGood(finished());
    }

    @Test
    void ofOverlappingInitializationsEitherMayWin() throws IOException {
        int slow = history.initializing("shared");
        int quick = history.init("shared");
        history.add(new TransactionEvent.Initialized(0, slow));
        int transaction = history.begin(quick);
        history.write(transaction, OUTPUT);
        history.commit(transaction);
        isGood(finished());
    }

    private int appliedWrite() {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        history.apply(transaction);
        return transaction;
    }

    @Test
    void findsAnAbortedRead() throws IOException {
        history.abort(appliedWrite());
        assertThat(breaks("T1", finished())).contains("its abort succeeded");
    }

    @Test
    void findsAReadOfAnUnfinishedTransaction() throws IOException {
        appliedWrite();
        assertThat(breaks("T1", finished())).contains("never requested");
    }

    @Test
    void findsAReadAfterARejectedCommit() throws IOException {
        history.tell(appliedWrite(), true, Result.REJECTED);
        assertThat(breaks("T1", finished())).contains("commit was rejected");
    }

    @Test
    void findsACommitThatWonAgainstASuccessfulAbort() throws IOException {
        int transaction = appliedWrite();
        history.tell(transaction, true, Result.UNKNOWN);
        history.abort(transaction);
        assertThat(breaks("T1", finished())).contains("its abort succeeded");
    }

    @Test
    void findsAnUncommittedReadOfARejectedWrite() throws IOException {
        long value = history.append(history.send(history.begin(), OUTPUT, 0, NO_SOURCE));
        history.add(new TransactionEvent.Rejected(0, value));
        history.read(value, false);
        assertThat(breaks("T1", finished())).startsWith("rejected write");
    }

    @Test
    void findsCorruptInventedAndMisplacedValues() throws IOException {
        long misplaced = history.committed(OUTPUT);
        for (long value : new long[] {WrittenValue.CORRUPT, 999, misplaced}) {
            history.add(new TransactionEvent.Read(0, "reader", false, TRIMMED, 0, 0, value));
        }
        Verdict verdict = finished();
        assertThat(breaks("T1", verdict)).startsWith("phantom");
        assertThat(verdict.broken().values()).allMatch(broken -> broken.count() == 3);
    }

    @Test
    void findsAReadBeforeTheCommitRequest() throws IOException {
        int transaction = history.begin();
        history.read(history.write(transaction, OUTPUT), true);
        history.commit(transaction);
        assertThat(breaks("T2", finished())).startsWith("early read");
    }

    @ParameterizedTest
    @ValueSource(ints = {OUTPUT, COMPACTED, TRIMMED})
    void findsATornTransactionWhoseOutcomeIsUnknown(int partition) throws IOException {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        long missing = history.write(transaction, partition);
        history.tell(transaction, true, Result.UNKNOWN);
        history.apply(transaction);
        history.hide(missing);
        assertThat(breaks("T3", finished())).startsWith("torn");
    }

    @Test
    void findsACommitWithoutARecordThatWasNeverStored() throws IOException {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        history.send(transaction, OUTPUT, 0, NO_SOURCE);
        history.commit(transaction);
        assertThat(breaks("T3", finished())).startsWith("torn");
    }

    @Test
    void findsAnAbortedRecordThatSupersededACommittedOne() throws IOException {
        int first = history.begin();
        history.write(first, OUTPUT);
        long committed = history.write(first, COMPACTED, 7);
        history.commit(first);
        int second = history.begin();
        history.write(second, COMPACTED, 7);
        history.abort(second);
        history.hide(committed);
        assertThat(breaks("T3", finished())).startsWith("torn");
    }

    @Test
    void findsARecordThatOnlyOneReplicaLacks() throws IOException {
        long value = history.committed(OUTPUT);
        history.finish();
        history.hide(value);
        history.scan();
        assertThat(breaks("T3", history.check(directory))).startsWith("torn");
    }

    @Test
    void findsARecordThatIsMissingOnlyForAWhile() throws IOException {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        history.tell(transaction, true, Result.OK);
        history.scan();
        history.apply(transaction);
        assertThat(breaks("T3", finished())).startsWith("torn");
    }

    @Test
    void findsRecordsWithoutTheirOffsets() throws IOException {
        history.commit(history.copying(history.committed(INPUT)));
        history.setGroupOffset(1);
        Verdict verdict = finished();
        assertThat(verdict.broken()).containsOnlyKeys("T3", "T6");
        assertThat(examples(verdict)).contains("lost offset");
    }

    @Test
    void findsOffsetsWithoutTheirRecords() throws IOException {
        long input = history.committed(INPUT);
        history.abort(history.copying(input));
        history.setGroupOffset(history.offsetOf(input) + 1);
        Verdict verdict = finished();
        assertThat(verdict.broken()).containsOnlyKeys("T3", "T6");
        assertThat(examples(verdict)).contains("aborted offset");
    }

    private static String examples(Verdict verdict) {
        return verdict.broken().values().stream().map(one -> one.examples()).toList().toString();
    }

    @Test
    void findsALostCommit() throws IOException {
        history.hide(history.committed(OUTPUT));
        assertThat(breaks("T4", finished())).startsWith("lost");
    }

    @Test
    void findsACommitThatWasTruncated() throws IOException {
        history.truncate(history.committed(OUTPUT));
        assertThat(breaks("T4", finished())).startsWith("lost");
    }

    @Test
    void findsTwoOutcomes() throws IOException {
        int transaction = history.begin();
        history.write(transaction, OUTPUT);
        history.commit(transaction);
        history.abort(transaction);
        assertThat(breaks("T4", finished())).startsWith("both");
    }

    /** A transaction with one record, whose instance is fenced. */
    private int zombie() {
        int transaction = history.begin(history.init("shared"));
        history.write(transaction, OUTPUT);
        history.init("shared");
        return transaction;
    }

    @Test
    void findsAZombieWrite() throws IOException {
        history.write(zombie(), OUTPUT);
        assertThat(breaks("T5", finished())).startsWith("zombie write");
    }

    @Test
    void findsAZombieOffsetCommit() throws IOException {
        history.sendOffset(zombie(), history.committed(INPUT));
        assertThat(breaks("T5", finished())).startsWith("zombie offset commit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OK", "UNKNOWN"})
    void findsAZombieCommit(Result result) throws IOException {
        int zombie = zombie();
        history.tell(zombie, true, result);
        history.apply(zombie);
        assertThat(breaks("T5", finished())).startsWith("zombie commit");
    }

    @Test
    void findsAnInputThatWasCopiedTwice() throws IOException {
        long input = history.committed(INPUT);
        history.commit(history.copying(input));
        history.commit(history.copying(input));
        assertThat(breaks("T6", finished())).contains("has 2 copies");
    }

    @Test
    void findsAnInputThatWasSkipped() throws IOException {
        history.committed(INPUT);
        history.commit(history.copying(history.committed(INPUT)));
        assertThat(breaks("T6", finished())).contains("has 0 copies");
    }

    @Test
    void findsAHangingTransaction() throws IOException {
        history.committed(OUTPUT);
        history.finish();
        history.add(new TransactionEvent.Scanned(0, "stuck", OUTPUT, 0, 0, 2));
        assertThat(breaks("T7", history.check(directory))).startsWith("hanging");
    }

    @Test
    void findsAValueAtTwoOffsets() throws IOException {
        long value = history.committed(OUTPUT);
        history.add(new TransactionEvent.Read(0, "reader", false, OUTPUT, 9, 9, value));
        assertThat(breaks("I1", finished())).startsWith("duplicate");
    }

    @Test
    void findsTwoValuesAtOneOffset() throws IOException {
        int transaction = history.begin();
        history.truncate(history.write(transaction, OUTPUT));
        history.write(transaction, OUTPUT);
        assertThat(breaks("R3", finished())).contains("has both");
    }

    @Test
    void findsAConsumerThatGoesBack() throws IOException {
        long value = history.committed(OUTPUT);
        history.read("tail", true, history.offsetOf(value) + 1, value);
        assertThat(breaks("A3", finished())).contains("went back");
    }

    @Test
    void findsAConsumerThatSkipsACommittedRecord() throws IOException {
        long skipped = history.committed(OUTPUT);
        history.read("tail", true, history.offsetOf(skipped), history.committed(OUTPUT));
        assertThat(breaks("A4", finished())).contains("skipped");
    }

    @Test
    void findsAnInternalError() throws IOException {
        history.add(new TransactionEvent.ClientError(0, "writer", "INTERNAL", "a bug"));
        assertThat(breaks("A5", finished())).contains("a bug");
    }

    @Test
    void aFaultCountsOnlyWithAnEffectAndProgressAfterIt() throws IOException {
        history.mark(Mark.FAULT);
        history.mark(Mark.FAULT);
        history.mark(Mark.BIT);
        history.commit(history.copying(history.committed(INPUT)));
        history.mark(Mark.HEALED);
        history.mark(Mark.FAULT);
        history.mark(Mark.BIT);
        history.mark(Mark.HEALED);
        history.commit(history.copying(history.committed(INPUT)));
        Verdict verdict = finished();
        assertThat(verdict.exitCode()).isEqualTo(3);
        assertThat(verdict.doesNotCount())
                .containsExactly(
                        "the fault had no effect: a fault",
                        "no transaction committed offsets after the end of: a fault");
    }

    @Test
    void aRunThatExercisesNothingIsInconclusive() throws IOException {
        Verdict verdict = new ScriptedTransactions().check(directory);
        assertThat(verdict.exitCode()).isEqualTo(3);
        assertThat(String.join("\n", verdict.doesNotCount()))
                .contains(
                        "0 records were committed",
                        "no transaction was aborted",
                        "no fenced producer",
                        "no transaction committed offsets",
                        "partition 3 was not read",
                        "the group's offsets were not read");
    }
}
