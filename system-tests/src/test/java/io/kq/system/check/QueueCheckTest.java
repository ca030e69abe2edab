package io.kq.system.check;

import static io.kq.system.check.ScriptedTransactions.COMPACTED;
import static io.kq.system.check.ScriptedTransactions.OUTPUT;
import static io.kq.system.check.ScriptedTransactions.TRIMMED;
import static io.kq.system.check.Verdicts.breaks;
import static io.kq.system.check.Verdicts.isGood;
import static io.kq.system.history.QueueEvent.Answer.ACCEPT;
import static io.kq.system.history.QueueEvent.Answer.REJECT;
import static io.kq.system.history.QueueEvent.Answer.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.history.QueueEvent;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.TransactionEvent.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid histories of share groups pass, and each planted anomaly breaks exactly its invariant. */
class QueueCheckTest {

    private static final long LOCK_NANOS = 100;

    @TempDir private Path directory;

    private final ScriptedTransactions log = new ScriptedTransactions();
    private long now;
    private int deliveries;
    private final Map<Long, Integer> counts = new HashMap<>();
    private boolean alone;

    /** The one that the test is about. */
    private int partition = TRIMMED;

    /** What a conclusive run needs, in a group of its own. */
    @BeforeEach
    void beginValidly() {
        log.commit(log.copying(log.committed(ScriptedTransactions.INPUT)));
        int aborted = log.begin();
        log.write(aborted, OUTPUT);
        log.abort(aborted);
        int zombie = log.begin(log.init("taken"));
        log.write(zombie, OUTPUT);
        log.init("taken");
        log.tell(zombie, true, Result.UNKNOWN);

        long accepted = log.committed(TRIMMED);
        long rejected = log.committed(TRIMMED);
        log.add(new QueueEvent.Subscribed(0, "other", TRIMMED, false, LOCK_NANOS));
        deliver("other", accepted, now);
        answer(deliver("other", accepted, now), RELEASE, Result.OK);
        answer(deliver("other", accepted, now), ACCEPT, Result.OK);
        answer(deliver("other", rejected, now), REJECT, Result.OK);
        log.add(new QueueEvent.Counted(0, "other", TRIMMED, 0, 0, 100));
        partition = COMPACTED;
    }

    /** Returns the value of the group's only record. */
    private long subscribe(boolean deadLetters) {
        log.add(new QueueEvent.Subscribed(0, "group", partition, deadLetters, LOCK_NANOS));
        return log.committed(partition);
    }

    private int deliver(String group, long value, long fetchedAfterNanos) {
        log.add(
                new QueueEvent.Delivered(
                        ++now,
                        ++deliveries,
                        group,
                        "worker-" + deliveries,
                        partition,
                        log.offsetOf(value),
                        value,
                        fetchedAfterNanos,
                        counts.merge(value, 1, Integer::sum),
                        alone));
        return deliveries;
    }

    /** Of a request that may be as old as the history. */
    private int deliver(long value) {
        return deliver("group", value, 0);
    }

    private void answer(int delivery, Answer answer, Result result) {
        log.add(new QueueEvent.Acknowledging(++now, delivery, answer));
        log.add(new QueueEvent.Acknowledged(++now, delivery, result));
    }

    private void settle(long value, Answer answer) {
        answer(deliver(value), answer, Result.OK);
    }

    private void deadLetter(long value) {
        log.add(
                new QueueEvent.DeadLetter(
                        0,
                        "group",
                        partition,
                        log.offsetOf(value),
                        true,
                        value,
                        counts.getOrDefault(value, 0)));
    }

    private Verdict counted(long backlog, long deadLetters, long discarded) throws IOException {
        log.finish();
        log.add(new QueueEvent.Counted(0, "group", partition, backlog, deadLetters, discarded));
        return log.check(directory);
    }

    @Test
    void aRecordThatNobodyGotIsLost() throws IOException {
        subscribe(true);
        assertThat(breaks("Q1", counted(0, 0, 0))).contains("neither accepted nor dead-lettered");
    }

    @Test
    void aBacklogThatStaysIsAViolation() throws IOException {
        subscribe(true);
        assertThat(breaks("Q1", counted(1, 0, 0))).contains("backlog of 1");
    }

    @Test
    void anAcceptWithAnUnknownOutcomeMayHaveBeenStored() throws IOException {
        answer(deliver(subscribe(true)), ACCEPT, Result.UNKNOWN);
        isGood(counted(0, 0, 0));
    }

    @Test
    void anAcceptWithAnUnknownOutcomeMayHaveFailed() throws IOException {
        long value = subscribe(true);
        answer(deliver(value), ACCEPT, Result.UNKNOWN);
        answer(deliver("group", value, ++now), ACCEPT, Result.OK);
        isGood(counted(0, 0, 0));
    }

    @Test
    void anAcceptThatFailedForCertainFinishesNothing() throws IOException {
        answer(deliver(subscribe(true)), ACCEPT, Result.REJECTED);
        breaks("Q1", counted(0, 0, 0));
    }

    @Test
    void aDeadLetterMayBeWrittenTwiceAndCountsOnce() throws IOException {
        long value = subscribe(true);
        settle(value, REJECT);
        deadLetter(value);
        deadLetter(value);
        isGood(counted(0, 1, 0));
        assertThat(breaks("Q1", counted(0, 2, 0))).contains("counts 2 dead letters");
    }

    @Test
    void aRejectedRecordNeedsItsDeadLetter() throws IOException {
        settle(subscribe(true), REJECT);
        assertThat(breaks("Q1", counted(0, 0, 0))).contains("has no dead letter");
    }

    @Test
    void aGroupWithADeadLetterTopicArchivesNothing() throws IOException {
        settle(subscribe(true), RELEASE);
        assertThat(breaks("Q1", counted(0, 0, 1))).contains("could discard only 0");
    }

    @Test
    void anArchivedRecordCountsExactlyOnce() throws IOException {
        settle(subscribe(false), REJECT);
        isGood(counted(0, 0, 1));
        breaks("Q1", counted(0, 0, 0));
        breaks("Q1", counted(0, 0, 2));
    }

    @Test
    void compactionMayRemoveOnlyAnOverwrittenRecord() throws IOException {
        settle(subscribe(true), ACCEPT);
        int transaction = log.begin();
        log.write(transaction, partition, -1);
        long latest = log.write(transaction, partition, -1);
        log.commit(transaction);
        breaks("Q1", counted(0, 0, 0));
        settle(latest, ACCEPT);
        isGood(counted(0, 0, 0));
    }

    @Test
    void whatRetentionDeletedIsCounted() throws IOException {
        partition = TRIMMED;
        log.deleteThrough(subscribe(true));
        isGood(counted(0, 0, 3));
        breaks("Q1", counted(0, 0, 2));
    }

    @Test
    void aSlowResponseMayArriveAfterTheAccept() throws IOException {
        long value = subscribe(true);
        settle(value, ACCEPT);
        answer(deliver(value), ACCEPT, Result.REJECTED);
        isGood(counted(0, 0, 0));
    }

    @Test
    void aLaterFetchMustNotGetAnAcceptedRecord() throws IOException {
        long value = subscribe(true);
        settle(value, ACCEPT);
        deliver("group", value, ++now);
        breaks("Q2", counted(0, 0, 0));
    }

    @ParameterizedTest
    @EnumSource
    void noAcknowledgementIsConfirmedAfterAnAccept(Answer answer) throws IOException {
        long value = subscribe(false);
        settle(value, ACCEPT);
        settle(value, answer);
        breaks("Q2", counted(0, 0, 0));
    }

    @Test
    void anAcceptedRecordHasNoDeadLetter() throws IOException {
        long value = subscribe(true);
        settle(value, ACCEPT);
        deadLetter(value);
        breaks("Q2", counted(0, 1, 0));
    }

    @Test
    void twoWorkersMustNotHoldARecordAtOnce() throws IOException {
        long value = subscribe(true);
        int first = deliver(value);
        int second = deliver(value);
        answer(first, RELEASE, Result.OK);
        answer(second, ACCEPT, Result.OK);
        breaks("Q3", counted(0, 0, 0));
    }

    @Test
    void aWorkerMayLoseItsLockWithoutKnowing() throws IOException {
        long value = subscribe(true);
        int first = deliver(value);
        settle(value, ACCEPT);
        answer(first, ACCEPT, Result.UNKNOWN);
        isGood(counted(0, 0, 0));
    }

    @Test
    void anAbortedRecordMustNotBeDelivered() throws IOException {
        settle(subscribe(true), ACCEPT);
        int transaction = log.begin();
        long value = log.write(transaction, partition);
        log.abort(transaction);
        deliver(value);
        breaks("Q4", counted(0, 0, 0));
    }

    @Test
    void aRecordMustNotBeDeliveredBeforeItsCommit() throws IOException {
        settle(subscribe(true), ACCEPT);
        int transaction = log.begin();
        settle(log.write(transaction, partition), ACCEPT);
        log.commit(transaction);
        assertThat(breaks("Q4", counted(0, 0, 0))).contains("is not committed");
    }

    @Test
    void aRecordOfACommitThatFailedMustNotBeDelivered() throws IOException {
        settle(subscribe(true), ACCEPT);
        int transaction = log.begin();
        long value = log.write(transaction, partition);
        log.tell(transaction, true, Result.UNKNOWN);
        deliver(value);
        assertThat(breaks("Q4", counted(0, 0, 0))).contains("is of aborted");
    }

    @Test
    void aDeadLetterCopiesTheRecordAtItsOffset() throws IOException {
        long value = subscribe(true);
        long other = log.committed(partition);
        settle(other, ACCEPT);
        log.add(
                new QueueEvent.DeadLetter(
                        0, "group", partition, log.offsetOf(value), true, other, 1));
        assertThat(breaks("Q4", counted(0, 1, 0))).contains("was not written");
    }

    @Test
    void aRunWithoutTheFinalCountsIsInconclusive() throws IOException {
        subscribe(true);
        log.finish();
        Verdict verdict = log.check(directory);
        assertThat(verdict.doesNotCount()).singleElement().asString().contains("not counted");
        assertThat(verdict.exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyDeliveriesWithoutOtherRecordsCountAgainstARecord(boolean wasAlone) throws IOException {
        log.add(new QueueEvent.Configured(0, "group", 2, 0, false));
        long value = subscribe(true);
        alone = wasAlone;
        deliver(value);
        deliver(value);
        deadLetter(value);
        isGoodOrBreaks(wasAlone, "Q5", counted(0, 1, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordMustWaitForItsDelay(boolean waits) throws IOException {
        log.add(new QueueEvent.Configured(0, "group", 2, 10_000_000, false));
        now = waits ? 10_000_000 : 8_000_000;
        settle(subscribe(true), ACCEPT);
        isGoodOrBreaks(waits, "Q6", counted(0, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordMustWaitForTheRetryOfItsPredecessor(boolean waits) throws IOException {
        log.add(new QueueEvent.Configured(0, "group", 2, 0, true));
        partition = TRIMMED;
        subscribe(true);
        int transaction = log.begin();
        long first = log.write(transaction, partition, 777);
        long second = log.write(transaction, partition, 777);
        log.commit(transaction);
        settle(first, RELEASE);
        settle(waits ? first : second, ACCEPT);
        settle(waits ? second : first, ACCEPT);
        isGoodOrBreaks(waits, "Q7", counted(0, 0, 3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOrderedJobRunsAgainOnlyAfterItsLockHasEnded(boolean ended) throws IOException {
        log.add(new QueueEvent.Configured(0, "group", 2, 0, true));
        long value = subscribe(true);
        int running = deliver(value);
        counts.put(value, ended ? 1 : 0);
        settle(value, ACCEPT);
        answer(running, ACCEPT, Result.UNKNOWN);
        isGoodOrBreaks(ended, "Q7", counted(0, 0, 0));
    }

    private static void isGoodOrBreaks(boolean good, String rule, Verdict verdict) {
        if (good) {
            isGood(verdict);
        } else {
            assertThat(breaks(rule, verdict)).contains("offset");
        }
    }
}
