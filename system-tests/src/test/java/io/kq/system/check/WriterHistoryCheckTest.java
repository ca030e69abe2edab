package io.kq.system.check;

import static io.kq.system.check.HandMadeHistory.v;
import static io.kq.system.check.Verdicts.breaks;
import static io.kq.system.check.Verdicts.isGood;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.history.Event.Acks;
import io.kq.system.history.Event.Mark;
import io.kq.system.history.WrittenValue;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As {@link HistoryCheckTest}, for what writers and readers are promised. */
class WriterHistoryCheckTest {

    private static final long A = v(0, 0);
    private static final long B = v(0, 1);
    private static final long C = v(1, 0);
    private static final long D = v(1, 1);

    @TempDir Path directory;

    private HandMadeHistory history() {
        return new HandMadeHistory(directory);
    }

    @Test
    void catchesAValueThatIsThereTwice() {
        Verdict verdict = history().written(A, 0).polled("r", 0, 0, A, A).finish(A, A).check();
        assertThat(breaks("I1", verdict)).contains("0-0 is at offset 0", "and at offset 1");
        isGood(history().sent(A, Acks.LEADER).acked(A, 1).written(B, 2).finish(A, A, B).check());
    }

    @Test
    void catchesAProducersRecordsOutOfOrder() {
        Verdict verdict = history().sent(A).sent(B).acked(A, 1).acked(B, 0).finish(B, A).check();
        assertThat(breaks("I2", verdict)).contains("0-0 at offset 1", "was sent before 0-1");
    }

    @Test
    void catchesAGivenUpWriteBehindALaterOne() {
        assertThat(breaks("I2", afterGivingUpA().written(B, 0).finish(B, A).check()))
                .contains("0-0 at offset 1", "was sent before 0-1");
        isGood(afterGivingUpA().written(B, 1).finish(A, B).check());
        isGood(afterGivingUpA().written(B, 0).finish(B).check());
    }

    private HandMadeHistory afterGivingUpA() {
        return history().sent(A).failed(A, false, "DEADLINE_EXCEEDED");
    }

    @Test
    void catchesAGapInTheSequences() {
        Verdict verdict =
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .finish(A, B)
                        .dump(0)
                        .batch(0, 0, 1, 0, A)
                        .batch(0, 1, 1, 2, B)
                        .check();
        assertThat(breaks("I3", verdict)).contains("wrote sequence 2 where 1 was due");
        breaks(
                "I3",
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .finish(A, B)
                        .dump(0)
                        .batchOf(0, 0, 1, 7, 1, 0, A)
                        .batchOf(0, 1, 1, 7, 0, 0, B)
                        .check());
    }

    @Test
    void passesANewEpochOfAProducer() {
        isGood(
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .finish(A, B)
                        .dump(0)
                        .batchOf(0, 0, 1, 7, 0, 0, A)
                        .batchOf(0, 1, 1, 7, 1, 0, B)
                        .check());
    }

    @Test
    void catchesAWriteThatFailedForCertainAndIsThere() {
        Verdict verdict =
                history()
                        .written(A, 0)
                        .sent(B)
                        .failed(B, true, "NOT_ENOUGH_REPLICAS")
                        .finish(A, B)
                        .check();
        assertThat(breaks("A1", verdict)).contains("0-1 failed for certain (line 5)");
        breaks(
                "A1",
                history()
                        .written(A, 0)
                        .sent(B)
                        .failed(B, true, "NOT_ENOUGH_REPLICAS")
                        .finish(A)
                        .dump(0)
                        .batch(0, 0, 1, 0, A)
                        .batch(0, 1, 1, 1, B)
                        .check());
        breaks(
                "A1",
                history()
                        .written(A, 0)
                        .sent(B)
                        .polled("r", 1, 1, B)
                        .failed(B, true, "NO_LEADER")
                        .finish(A, B)
                        .check());
    }

    @Test
    void catchesAnAppendedWriteThatIsCalledCertain() {
        breaks(
                "A1",
                history()
                        .written(A, 0)
                        .sent(B)
                        .failed(B, true, "NOT_ENOUGH_REPLICAS_AFTER_APPEND")
                        .finish(A)
                        .check());
    }

    @Test
    void catchesInternalErrors() {
        breaks(
                "A5",
                history().written(A, 0).sent(B).failed(B, false, "INTERNAL").finish(A).check());
        breaks("A5", history().written(A, 0).admin("create", "x", "INTERNAL").finish(A).check());
    }

    @Test
    void catchesAHoleInTheLog() {
        breaks(
                "A2",
                history()
                        .written(A, 0)
                        .written(B, 2)
                        .mark(Mark.FINAL, "")
                        .highWatermark(9, 3)
                        .positioned("final", 0)
                        .polled("final", 0, 0, A)
                        .positioned("final", 2)
                        .polled("final", 2, 2, B)
                        .check());
    }

    @Test
    void catchesOffsetsBelowTheOneAskedFor() {
        breaks(
                "A3",
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .positioned("r", 1)
                        .polled("r", 1, 0, A, B)
                        .finish(A, B)
                        .check());
    }

    @Test
    void catchesRecordsThatAReaderIsNotGiven() {
        HandMadeHistory inside =
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .positioned("r", 0)
                        .polled("r", 0, 1, B)
                        .finish(A, B);
        assertThat(breaks("A4", inside.check())).contains("asked for 0 and was given 1");
        HandMadeHistory between =
                history()
                        .written(A, 0)
                        .written(B, 1)
                        .written(C, 2)
                        .positioned("r", 0)
                        .polled("r", 0, 0, A)
                        .polled("r", 2, 2, C)
                        .finish(A, B, C);
        assertThat(breaks("A4", between.check())).contains("stood at 1 and goes on at 2");
    }

    @Test
    void catchesBytesThatNobodyWrote() {
        breaks(
                "T1",
                history()
                        .written(A, 0)
                        .polled("r", 0, 0, A, WrittenValue.CORRUPT)
                        .finish(A, WrittenValue.CORRUPT)
                        .check());
        breaks("T1", history().written(A, 0).finish(A, D).check());
    }

    @Test
    void catchesAChangeOfTheMetadataThatHappensTwice() {
        breaks(
                "M8",
                history()
                        .written(A, 0)
                        .admin("create", "x", "TOPIC_ALREADY_EXISTS")
                        .finish(A)
                        .check());
        breaks(
                "M8",
                history()
                        .written(A, 0)
                        .admin("create", "x", "OK")
                        .admin("delete", "x", "TOPIC_NOT_FOUND")
                        .finish(A)
                        .check());
        isGood(
                history()
                        .written(A, 0)
                        .admin("create", "x", "DEADLINE_EXCEEDED")
                        .admin("delete", "x", "TOPIC_NOT_FOUND")
                        .finish(A)
                        .check());
    }
}
