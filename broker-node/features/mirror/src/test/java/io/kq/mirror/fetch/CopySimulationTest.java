package io.kq.mirror.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.mirror.source.Fetched;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopySimulationTest {

    private static final long SALT = MirrorLink.saltOf(99);
    private static final int EPOCH = 1_000_003;

    /** A copy with its source. Every append must continue the log. */
    private static final class Copy implements CopyLog {
        final SimulatedSource source = new SimulatedSource();
        final List<BatchBytes> batches = new ArrayList<>();
        CopyCursor cursor = new CopyCursor(this, SALT, 0, EPOCH);
        OptionalLong tombstoneMillis = OptionalLong.empty();
        int openCount;
        boolean keepsDeleted;
        long start;
        long nowMillis = 10;

        void fetch(int batchesMax) {
            if (cursor.stopReason().isEmpty()) {
                Fetched fetched = source.fetch(cursor.fetchOffset(), batchesMax);
                if (fetched.isOutOfRange()) {
                    cursor.onOutOfRange(source.start());
                } else {
                    cursor.onFetched(fetched, all -> all, nowMillis, nowMillis);
                }
            }
        }

        void settle() {
            IntStream.range(0, 12).forEach(i -> fetch(Integer.MAX_VALUE));
        }

        @Override
        public int leaderEpoch() {
            return EPOCH;
        }

        @Override
        public long endOffset() {
            return batches.isEmpty() ? 0 : batches.get(batches.size() - 1).header().nextOffset();
        }

        @Override
        public Optional<BatchBytes> lastBatch() {
            return batches.stream()
                    .filter(batch ->
                            batch.header().recordCount() > 0 && batch.header().nextOffset() > start)
                    .reduce((earlier, later) -> later);
        }

        @Override
        public boolean hasOpenTransaction() {
            return !abortMarkers().isEmpty();
        }

        @Override
        public List<TransactionMarker> abortMarkers() {
            int ended = (int) batches.stream().filter(batch -> batch.header().isControl()).count();
            return Collections.nCopies(
                    openCount - ended,
                    new TransactionMarker(SimulatedSource.PRODUCER_ID ^ SALT, (short) 0, false, 0));
        }

        @Override
        public boolean keepsDeleted() {
            return keepsDeleted;
        }

        @Override
        public long startOffset() {
            return start;
        }

        @Override
        public List<BatchBytes> read(long offset) {
            return batches.stream()
                    .filter(batch -> batch.header().nextOffset() > offset)
                    .limit(50)
                    .toList();
        }

        @Override
        public boolean startsBefore(int epoch) {
            return read(start).stream().anyMatch(batch -> batch.header().leaderEpoch() < epoch);
        }

        @Override
        public OptionalLong tombstoneMillis() {
            return tombstoneMillis;
        }

        @Override
        public void append(List<BatchBytes> more) {
            for (BatchBytes batch : more) {
                assertThat(batch.header().baseOffset()).isEqualTo(endOffset());
                assertThat(batch.header().leaderEpoch()).isEqualTo(EPOCH);
                assertThat(batch.header().producerId())
                        .isIn(-1L, SimulatedSource.PRODUCER_ID ^ SALT);
                assertThat(batch.crcMatches()).isTrue();
                batches.add(batch);
            }
        }

        @Override
        public void followStart(long offset) {
            if (!keepsDeleted) {
                start = Math.max(start, Math.min(offset, endOffset()));
            }
        }
    }

    private static void forEachSeed(Consumer<RandomSource> run) {
        Long only = Long.getLong("kq.seed");
        (only == null ? LongStream.range(0, Seeds.count(300)) : LongStream.of(only))
                .forEach(seed -> {
                    try {
                        run.accept(RandomSource.seeded(seed));
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError("-Dkq.seed=" + seed, e);
                    }
                });
    }

    private static void write(Copy copy, RandomSource random) {
        copy.source.write(
                Stream.generate(() -> "k=" + random.nextLong())
                        .limit(1 + random.nextInt(3))
                        .toArray(String[]::new));
    }

    private static Copy run(RandomSource random) {
        Copy copy = new Copy();
        SimulatedSource source = copy.source.deleteBefore(random.nextInt(2) * 5_000_000_000L);
        for (int step = 0; step < 80; step++) {
            long somewhere =
                    source.start() + random.nextInt((int) (source.end() - source.start()) + 1);
            switch (random.nextInt(12)) {
                case 0 -> source.deleteBefore(somewhere);
                case 1 -> source.removeBatchAt(somewhere);
                case 2 -> copy.cursor.recheck();
                case 3 -> {
                    // The next leader lacks what was not committed.
                    long committed = Math.max(copy.start, somewhere);
                    copy.batches.removeIf(batch -> batch.header().baseOffset() >= committed);
                    copy.cursor = new CopyCursor(copy, SALT, 0, EPOCH);
                }
                case 4, 5, 6, 7 -> write(copy, random);
                default -> copy.fetch(random.nextInt(4));
            }
        }
        copy.settle();
        return copy;
    }

    @Test
    void everyBatchArrivesDespiteRetentionCompactionAndElections() {
        forEachSeed(random -> {
            Copy copy = run(random);
            assertThat(copy.cursor.stopReason()).isEmpty();
            assertThat(copy.endOffset()).isEqualTo(copy.source.end());
            assertThat(copy.start).isEqualTo(copy.source.start());
            assertThat(copy.cursor.lagMillis(copy.nowMillis)).isZero();
            assertThat(copy.source.batches())
                    .allMatch(batch ->
                            copy.batches.stream()
                                    .anyMatch(own -> BatchCopies.areIdentical(batch, own)));
        });
    }

    @Test
    void aSourceThatLostRecordsStopsTheCopyHoweverFarItHasGrown() {
        forEachSeed(random -> {
            Copy copy = run(random);
            int lost = 1 + random.nextInt(3);
            IntStream.range(0, lost).forEach(i -> write(copy, random));
            copy.settle();
            List<BatchBytes> before = List.copyOf(copy.batches);
            IntStream.range(0, lost).forEach(i -> copy.source.loseLastBatch());
            IntStream.range(0, random.nextInt(6)).forEach(i -> write(copy, random));
            copy.cursor.recheck();
            copy.fetch(random.nextInt(2));
            copy.settle();
            assertThat(copy.cursor.stopReason()).contains("lost records");
            assertThat(copy.batches).isEqualTo(before);
        });
    }

    @Test
    void aDeletionDuringATransactionStopsOnlyACopyThatKeepsDeletedRecords() {
        for (boolean keeps : List.of(false, true)) {
            for (int openCount = 0; openCount <= 2; openCount++) {
                Copy copy = overtaken(openCount);
                copy.keepsDeleted = keeps;
                copy.settle();
                boolean stops = keeps && openCount > 0;
                assertThat(copy.cursor.stopReason().contains("offsets 1 to 2")).isEqualTo(stops);
                assertThat(copy.cursor.skipped()).contains("to 2 before they were copied");
                assertThat(copy.endOffset()).isEqualTo(stops ? 1 : 4);
                assertThat(copy.hasOpenTransaction()).isEqualTo(stops);
            }
        }
    }

    /** The source has deleted the offsets 1 and 2, which the copy lacks. */
    private static Copy overtaken(int openCount) {
        Copy copy = new Copy();
        copy.source.write("a=1");
        copy.settle();
        copy.openCount = openCount;
        copy.source.write("b=1", "c=1").write("d=1").deleteBefore(3);
        return copy;
    }

    @Test
    void abortMarkersTakeNoOffsetThatTheSourceStillHas() {
        Copy copy = overtaken(3);
        copy.settle();
        assertThat(copy.cursor.stopReason()).contains("offsets 1 to 2", "3 open transactions");
        assertThat(copy.endOffset()).isEqualTo(1);

        copy.source.write("e=1").deleteBefore(4);
        copy.cursor.resume();
        copy.settle();
        assertThat(copy.endOffset()).isEqualTo(5);
        assertThat(copy.hasOpenTransaction()).isFalse();
    }

    @Test
    void aStopNamesTheStartOfTheTailAlsoIfSomeOfItsRecordsAreEqual() {
        forEachSeed(random -> {
            Copy copy = new Copy();
            SimulatedSource former = new SimulatedSource();
            String[] equal =
                    Collections.nCopies(1 + random.nextInt(80), "a=1").toArray(String[]::new);
            for (int i = random.nextInt(40); i > 0; i--) {
                former.write(equal);
                copy.source.write(equal);
            }
            long cutover = former.end();
            IntStream.range(0, random.nextInt(40)).forEach(i -> former.write("old=1").write(equal));
            IntStream.range(0, random.nextInt(40))
                    .forEach(i -> copy.source.write("new=1").write(equal));
            copy.batches.addAll(former.write("old=1").batches());
            for (int i = 0; i < 200; i++) {
                copy.fetch(random.nextInt(9));
                if (random.nextInt(10) == 0) {
                    copy.cursor.recheck();
                }
            }
            assertThat(copy.cursor.stopReason()).contains("from offset " + cutover + " may");
            assertThat(copy.batches).isEqualTo(former.batches());
        });
    }

    @Test
    void anElectionAfterALateReverseDoesNotHideAMissedTombstone() {
        Copy copy = reversed("b=1");
        copy.tombstoneMillis = OptionalLong.of(1_000);
        copy.source.write("b").write("c=1").removeBatchAt(4);
        copy.fetch(2);
        assertThat(copy.endOffset()).isEqualTo(3);

        copy.cursor = new CopyCursor(copy, SALT, copy.nowMillis, EPOCH);
        copy.settle();
        assertThat(copy.cursor.stopReason()).contains("delete.retention.ms");
    }

    @Test
    void aCompactedCopyStopsIfItMayHaveMissedATombstoneAlsoAfterAnElection() {
        Copy copy = new Copy();
        copy.tombstoneMillis = OptionalLong.of(1_000);
        copy.source.write("a=1");
        copy.settle();
        copy.source.write("a").write("b=1").removeBatchAt(0).removeBatchAt(1);
        copy.nowMillis += 2_000;
        copy.cursor = new CopyCursor(copy, SALT, 0, EPOCH);
        copy.settle();
        assertThat(copy.cursor.stopReason()).contains("delete.retention.ms");

        copy.tombstoneMillis = OptionalLong.of(3_000);
        copy.cursor.resume();
        copy.settle();
        assertThat(copy.endOffset()).isEqualTo(3);
    }

    /** A former source with the records {@code a=1} and {@code last}, long after the cutover. */
    private static Copy reversed(String last) {
        Copy copy = new Copy();
        copy.batches.addAll(new SimulatedSource().write("a=1").write(last).batches());
        copy.source.write("a=1").write("b=1").write("a").write("b=2");
        copy.nowMillis = 5_000;
        copy.cursor = new CopyCursor(copy, SALT, copy.nowMillis, EPOCH);
        return copy;
    }

    @Test
    void aFormerSourceContinuesOnlyIfTheOtherClusterHasItsLastBatch() {
        Copy equal = reversed("b=1");
        equal.settle();
        assertThat(equal.endOffset()).isEqualTo(4);

        List<Consumer<SimulatedSource>> cleanups =
                List.of(
                        source -> source.removeBatchAt(1),
                        source -> source.deleteBefore(2),
                        source -> source.deleteBefore(4));
        for (Consumer<SimulatedSource> cleanup : cleanups) {
            Copy copy = reversed("tail=1");
            cleanup.accept(copy.source);
            copy.settle();
            assertThat(copy.cursor.stopReason()).contains("may exist only here");
            assertThat(copy.start).isZero();
            assertThat(copy.endOffset()).isEqualTo(2);
        }
    }

    @Test
    void aFormerSourceStopsIfItMayHaveMissedATombstone() {
        Copy copy = reversed("b=1");
        copy.tombstoneMillis = OptionalLong.of(1_000);
        copy.source.removeBatchAt(0).removeBatchAt(2);
        copy.settle();
        assertThat(copy.cursor.stopReason()).contains("delete.retention.ms");
    }

    @Test
    void aMatchedTailMayOutliveTheSources() {
        Copy copy = new Copy();
        copy.keepsDeleted = true;
        copy.batches.addAll(copy.source.write("a=1").batches());
        copy.settle();
        copy.source.deleteBefore(1);
        copy.cursor.recheck();
        copy.settle();
        assertThat(copy.cursor.isChecked()).isTrue();

        copy.cursor = new CopyCursor(copy, SALT, 0, EPOCH);
        copy.cursor.trustTail();
        copy.settle();
        assertThat(copy.cursor.isChecked()).isTrue();
    }

    @Test
    void aCopyThatFindsNoRoomInOneResponseHasNoBacklog() {
        Copy copy = new Copy();
        copy.source.write("a=1").write("b=1");
        copy.fetch(1);
        assertThat(copy.cursor.hasBacklog(copy.nowMillis)).isTrue();
        copy.settle();
        copy.source.write("c=1");
        copy.fetch(0);
        assertThat(copy.cursor.hasBacklog(copy.nowMillis + 1_000)).isFalse();
        assertThat(copy.cursor.hasBacklog(copy.nowMillis + 6_000)).isTrue();
    }

    @Test
    void theRateLimitSavesNothingUpWhileIdle() {
        long second = 1_000_000_000;
        BacklogRate rate = new BacklogRate(10_000, 0);
        rate.spend(20_000, 100 * second);
        assertThat(rate.allows(101 * second)).isFalse();
        assertThat(rate.allows(102 * second)).isTrue();
        assertThat(rate.limit(1 << 20)).isEqualTo(10_000);
    }
}
