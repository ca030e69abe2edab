package io.kq.broker.request.redrive;

import static io.kq.protocol.DeadLetterHeaders.GROUP;
import static io.kq.protocol.DeadLetterHeaders.OFFSET;
import static io.kq.protocol.DeadLetterHeaders.PARTITION;
import static io.kq.protocol.DeadLetterHeaders.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.ShareOffset;
import io.kq.broker.request.redrive.ClientLog.Commit;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.ManualClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Listing and redriving a topic of two partitions. A record is known by its value's length. */
class RedriveTest {

    private final class SimulatedLog implements ClientLog {

        @Override
        public SortedMap<Integer, Long> starts(String topic) {
            return new TreeMap<>(Map.of(0, 0L, 1, 0L));
        }

        @Override
        public SortedMap<Integer, Long> ends(String topic) {
            return new TreeMap<>(
                    Map.of(0, (long) letters.get(0).size(), 1, (long) letters.get(1).size()));
        }

        @Override
        public Fetched fetch(
                TopicPartition partition, Optional<UUID> topicId, long offset, int bytesMax) {
            if (partition.topic().equals("jobs")) {
                return new Fetched(List.of(), offset);
            }
            List<BatchRecord> all = letters.get(partition.partition());
            int end = Math.min(all.size(), (int) offset + 2);
            return new Fetched(all.subList((int) offset, end), end);
        }

        @Override
        public void produce(TopicPartition partition, BatchRecord record) {
            int length = length(record);
            if (length == unsendable) {
                throw new RejectedException(ErrorCode.MESSAGE_TOO_LARGE, "Too large.");
            }
            sent.add(length);
            Runnable once = afterSend;
            afterSend = () -> {};
            once.run();
        }

        @Override
        public Map<Integer, Commit> committed(String groupId, String topic) {
            return Map.copyOf(positions);
        }

        @Override
        public void commit(String groupId, TopicPartition partition, Commit expected, Commit next) {
            if (commitsFail) {
                throw new RejectedException(ErrorCode.NOT_READY, "No coordinator.");
            }
            if (!positions.getOrDefault(partition.partition(), Commit.NONE).equals(expected)) {
                throw new RejectedException(ErrorCode.FAILED_PRECONDITION, "Changed.");
            }
            positions.put(partition.partition(), next);
        }

        @Override
        public void close() {}
    }

    private final List<List<BatchRecord>> letters = List.of(new ArrayList<>(), new ArrayList<>());
    private final Map<Integer, Commit> positions = new HashMap<>();
    private final List<Integer> sent = new ArrayList<>();
    private final ClientLog log = new SimulatedLog();
    private final ManualClock clock = new ManualClock();
    private Runnable afterSend = () -> {};
    private List<ShareOffset> starts = List.of(start("jobs", 0));
    private int callCount;
    private int unsendable = -1;
    private boolean commitsFail;
    private boolean timeIsUp;

    private static int length(BatchRecord record) {
        return Optional.ofNullable(record.value()).orElseThrow().length;
    }

    private void add(int partition, String group, int... lengths) {
        for (int length : lengths) {
            addLetter(partition, group, new byte[length]);
        }
    }

    private void addLetter(int partition, String group, byte @Nullable [] value) {
        List<BatchRecord> all = letters.get(partition);
        BatchRecord record = new BatchRecord(all.size(), 0, null, value, List.of());
        all.add(
                StoredLetterTest.with(
                        record, TOPIC, "jobs", PARTITION, "0", OFFSET, "7", GROUP, group));
    }

    private DeadLetterReader reader() {
        return new DeadLetterReader(log, "workers", "dlq.jobs", () -> timeIsUp);
    }

    private Redrive.Outcome redrive(Map<Integer, Long> ends, int countMax, boolean skipFailed) {
        return redrive(new Redrive.Request(ends, countMax, skipFailed, List.of()));
    }

    private Redrive.Outcome redrive(Redrive.Request request) {
        return new Redrive(
                        new RedriveLease.Owner(++callCount, log, clock),
                        reader(),
                        new RedriveTargets("workers", starts),
                        request)
                .run();
    }

    private Redrive.Outcome select(long offset) {
        return redrive(
                new Redrive.Request(Map.of(), 1, false, List.of(new Listing.Place(0, offset))));
    }

    private List<List<Integer>> pages(int countMax) {
        List<List<Integer>> pages = new ArrayList<>();
        for (var next = Optional.of(Listing.Place.FIRST); next.isPresent(); ) {
            Listing.Page page =
                    new Listing(reader(), new Listing.Request(next.get(), countMax, false)).read();
            pages.add(
                    page.entries().stream()
                            .map(entry -> entry.original().map(RedriveTest::length).orElse(-1))
                            .toList());
            next = page.next();
        }
        return pages;
    }

    @Test
    void stepsSendEachOwnDeadLetterOnceAndStopAtTheFirstEnds() {
        add(0, "workers", 1, 2, 3);
        add(0, "others", 9);
        add(1, "workers", 4);
        Redrive.Outcome first = redrive(Map.of(), 2, false);
        assertThat(first.more()).isTrue();
        add(1, "workers", 5);
        assertThat(redrive(first.ends(), 100, false).more()).isFalse();
        assertThat(sent).containsExactly(1, 2, 3, 4);
        assertThat(pages(100)).containsExactly(List.of(5));
    }

    @Test
    void callsWithoutTimeAreShortButAdvance() {
        add(0, "others", 9, 9, 9, 9);
        add(0, "workers", 1, 2);
        add(1, "workers", 3);
        timeIsUp = true;
        assertThat(pages(100))
                .containsExactly(List.of(), List.of(), List.of(1), List.of(2), List.of(3));
        for (int call = 1; call <= 5; call++) {
            assertThat(redrive(Map.of(), 100, false).more()).isEqualTo(call < 5);
        }
        assertThat(sent).containsExactly(1, 2, 3);
    }

    @Test
    void pagesFitAMessage() {
        add(0, "workers", 1, 3 << 20, 5 << 20, 2, 3);
        assertThat(pages(2))
                .containsExactly(List.of(1), List.of(3 << 20), List.of(-1, 2), List.of(3));
    }

    @Test
    void aFailureIsThrownOnlyIfNothingHasChanged() {
        add(0, "workers", 1, 2, 3);
        unsendable = 2;
        Redrive.Outcome first = redrive(Map.of(), 100, false);
        assertThat(first.sentCount()).isOne();
        assertThat(first.failure()).isPresent();
        assertThatThrownBy(() -> redrive(Map.of(), 100, false)).hasMessageContaining("offset 1");
        assertThat(redrive(Map.of(), 100, true).skipped()).hasSize(1);
        assertThat(sent).containsExactly(1, 3);
    }

    @Test
    void aSourceThatIsStillBeingDownloadedIsNotSkipped() {
        addLetter(0, "workers", null);
        assertThatThrownBy(() -> redrive(Map.of(), 100, true))
                .hasMessageContaining("cannot be read yet");
        assertThat(positions).containsEntry(0, new Commit(0, ""));
    }

    @Test
    void aPositionThatIsNotStoredMakesTheFailureIndefinite() {
        add(0, "workers", 1);
        afterSend = () -> commitsFail = true;
        assertThat(redrive(Map.of(), 100, false).failure().orElseThrow().definite()).isFalse();
    }

    @Test
    void aSecondRedriveWaitsForTheFirst() {
        add(0, "workers", 1, 2);
        afterSend =
                () ->
                        assertThatThrownBy(() -> redrive(Map.of(), 100, true))
                                .hasMessageContaining("Another redrive");

        assertThat(redrive(Map.of(), 100, false).failure()).isEmpty();
        assertThat(sent).containsExactly(1, 2);
    }

    @Test
    void aRedriveThatOutlivesItsLeaseSendsNoMore() {
        add(0, "workers", 1, 2, 3);
        afterSend =
                () -> {
                    clock.advance(RedriveLease.DURATION);
                    assertThat(redrive(Map.of(), 100, false).sentCount()).isEqualTo(3);
                };

        assertThat(redrive(Map.of(), 100, true).failure().orElseThrow().definite()).isFalse();
        assertThat(sent).containsExactly(1, 1, 2, 3);
    }

    @Test
    void anyMixOfSelectionsAndStepsSendsEachLetterOnce() {
        add(0, "workers", IntStream.range(0, 30).toArray());
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            positions.clear();
            sent.clear();
            while (sent.size() < 30) {
                Redrive.Outcome outcome =
                        random.nextInt(5) == 0
                                ? redrive(Map.of(), 2, false)
                                : select(random.nextInt(30));
                assertThat(outcome.failure()).isEmpty();
                List<Integer> all = new ArrayList<>(sent);
                pages(100).forEach(all::addAll);
                assertThat(all).as("seed %d", seed).hasSize(30).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void aSelectionThatCannotBeStoredOrFoundIsRejected() {
        add(0, "others", 9);
        add(0, "workers", new int[2002]);
        for (long offset : new long[] {-1, 0, 2003}) {
            assertThatThrownBy(() -> select(offset)).hasMessageContaining("not a dead letter");
        }
        for (int run = 1; run <= 1000; run++) {
            assertThat(select(2L * run).sentCount()).isOne();
        }

        assertThatThrownBy(() -> select(2002)).hasMessageContaining("no room");
        assertThat(sent).hasSize(1000);
    }

    private static ShareOffset start(String topic, long offset) {
        return new ShareOffset(
                new NamedPartition(topic, 0), Optional.empty(), offset, 0, 0, Optional.empty());
    }

    @Test
    void aTopicThatTheGroupOnlySubscribedToGetsNothing() {
        add(0, "workers", 1);
        starts = List.of(start("other", 0), start("jobs", ShareOffset.NONE));

        assertThat(redrive(Map.of(), 100, true).skipped()).hasSize(1);
        assertThat(sent).isEmpty();
    }

    @Test
    void theLettersOfADeletedGroupAreListedAndNeverSkipped() {
        add(0, "workers", 1);
        starts = List.of();

        assertThatThrownBy(() -> redrive(Map.of(), 100, true))
                .hasMessageContaining("start a worker");
        assertThat(pages(100)).containsExactly(List.of(1));
    }
}
