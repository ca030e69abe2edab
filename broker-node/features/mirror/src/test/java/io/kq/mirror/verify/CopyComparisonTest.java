package io.kq.mirror.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.mirror.fetch.SimulatedSource;
import io.kq.mirror.source.Fetched;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopyComparisonTest {

    private static SimulatedSource log(String entries) {
        SimulatedSource log = new SimulatedSource();
        Stream.of(entries.split(" ", -1)).forEach(log::write);
        return log;
    }

    private static RecordStream.Reader reader(SimulatedSource log, Fetched.Aborted... aborted) {
        return offset -> {
            Fetched read = log.fetch(Math.max(offset, log.start()), 2);
            return new RecordStream.Chunk(
                    new Fetched(
                            "",
                            log.start(),
                            log.end(),
                            log.end(),
                            read.records(),
                            List.of(aborted)),
                    true);
        };
    }

    /** With room for one key, so that several passes are needed. */
    private static Optional<String> compare(
            SimulatedSource source, SimulatedSource copy, boolean compacted) {
        return new LogComparison(
                        reader(source),
                        reader(copy),
                        new LogComparison.Rules(copy.end(), compacted, false, 1),
                        offset -> {})
                .firstDifference();
    }

    @Test
    void theFirstDifferenceIsNamed() {
        String all = "a=1 b=1 c=1";
        assertThat(compare(log(all), log(all), false)).isEmpty();
        assertThat(compare(log(all).deleteBefore(2), log(all), false)).isEmpty();
        assertThat(compare(log(all), log("a=1 b=2 d=1"), false))
                .contains("offset 1 differs in its value");
        assertThat(compare(log(all), log(all).removeBatchAt(1), false))
                .contains("offset 1 is missing here");
        assertThat(compare(log(all), log(all).deleteBefore(2), false))
                .contains("offset 0 is missing here");
        assertThat(compare(log("a=1 b=1"), log(all), false))
                .contains("offset 2 is not on the source");
    }

    @Test
    void equalRecordsDifferIfOnlyOneSideHasAbortedThem() {
        SimulatedSource log = log("a=1 b=1");
        assertThat(
                        new LogComparison(
                                        reader(
                                                log,
                                                new Fetched.Aborted(
                                                        SimulatedSource.PRODUCER_ID, 1)),
                                        reader(log),
                                        new LogComparison.Rules(2, false, false, 1),
                                        offset -> {})
                                .firstDifference())
                .contains("offset 1 differs in its transaction's outcome");
    }

    @Test
    void compactedLogsNeedOnlyTheSameLastValues() {
        String all = "a=1 b=1 c=1 a=2 b=2 c z=1";
        SimulatedSource compacted =
                log(all).removeBatchAt(0).removeBatchAt(1).removeBatchAt(2).removeBatchAt(5);
        assertThat(compare(compacted, log(all), true)).isEmpty();
        assertThat(compare(log(all), compacted, true)).isEmpty();
        assertThat(compare(compacted, log(all).removeBatchAt(4), true).orElseThrow())
                .startsWith("offset 4 is missing here");
        assertThat(compare(compacted, log(all).removeBatchAt(5), true).orElseThrow())
                .as("a missed tombstone")
                .startsWith("offset 2 is not on the source");
    }

    @Test
    void aTombstoneMayBeGoneOnlyTogetherWithTheValueThatItDeletes() {
        String all = "a=1 b=1 c=1 a b c z=1";
        SimulatedSource lost = log(all).removeBatchAt(0).removeBatchAt(3).removeBatchAt(4);

        assertThat(compare(log(all), lost, true))
                .contains("offset 4 is missing here, and deletes its key");
        assertThat(compare(lost, log(all), true))
                .contains("offset 4 is not on the source, and deletes its key");
        assertThat(compare(log(all), lost.removeBatchAt(1), true)).isEmpty();
        assertThat(compare(log("a=1 a a=2"), log("a=1 a a=2").removeBatchAt(1), true)).isEmpty();
    }

    @Test
    void recordsThatOnlyTheCopyHasDeletedAreNamed() {
        String all = "a=1 b=1 c=1 d=1";
        assertThat(deletedHere(log(all).deleteBefore(1), log(all).deleteBefore(3)))
                .contains("the offsets 1 to 2");
        assertThat(deletedHere(log(all), log(all).deleteBefore(4))).contains("the offsets 0 to 3");
        assertThat(deletedHere(log(all).deleteBefore(3), log(all).deleteBefore(3))).isEmpty();
        assertThat(deletedHere(log(all).deleteBefore(3), log(all))).isEmpty();
    }

    private static Optional<String> deletedHere(SimulatedSource source, SimulatedSource copy) {
        LogComparison logs =
                new LogComparison(
                        reader(source),
                        reader(copy),
                        new LogComparison.Rules(copy.end(), false, true, 1),
                        offset -> {});
        assertThat(logs.firstDifference()).isEmpty();
        return logs.deletedHere();
    }
}
