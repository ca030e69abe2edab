package io.kq.broker.console.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.kq.internal.v1.PartitionPage;
import io.kq.internal.v1.RecordPage;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.ManualClock;
import io.kq.v1.Record;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordSearchTest {

    private static final Asker NOBODY = new Asker(Optional.empty(), "10.0.0.7");

    private static RecordPage read(SampleLog log, String... parameters) {
        return read(new HeapBudget(32 << 20), log, parameters);
    }

    private static RecordPage read(HeapBudget heap, SampleLog log, String... parameters) {
        return read(new RecordRoutes(new ManualClock()), heap, log.channel(), parameters);
    }

    /** Each fetch takes that long. */
    private static PartitionPage readSlowly(Duration fetch, SampleLog log, String... parameters) {
        ManualClock clock = new ManualClock();
        Channel slow = log.channel(() -> clock.advance(fetch));
        return read(new RecordRoutes(clock), HeapBudget.unlimited(), slow, parameters)
                .getPartitions(0);
    }

    private static RecordPage read(
            RecordRoutes routes, HeapBudget heap, Channel log, String... parameters) {
        Map<String, String> query = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            query.put(parameters[i], parameters[i + 1]);
        }
        Route route =
                routes.all().stream()
                        .filter(one -> one.method().equals("GET"))
                        .findFirst()
                        .orElseThrow();
        List<String> path = List.of("topics", "t", "records");
        return (RecordPage)
                route.handler()
                        .answer(
                                new ApiCall("GET", path, query, NOBODY, ""),
                                new OwnNode(log, NOBODY, heap.open("The page")))
                        .message();
    }

    private static List<Long> offsets(PartitionPage page) {
        return page.getRecordsList().stream().map(Record::getOffset).toList();
    }

    @Test
    void theNewestRecordsOfAllPartitionsComeFirst() {
        RecordPage page = read(new SampleLog(0, 1_000, 10), "limit", "3");
        assertThat(page.getPartitionsList()).hasSize(SampleLog.PARTITIONS);
        assertThat(page.getPartitionsList())
                .allSatisfy(partition -> {
                    assertThat(offsets(partition)).containsExactly(997L, 998L, 999L);
                    assertThat(partition.getFromOffset()).isEqualTo(997);
                    assertThat(partition.getNextOffset()).isEqualTo(1_000);
                });
    }

    @Test
    void readCommittedLeavesOutOpenAndAbortedTransactions() {
        PartitionPage page =
                read(new SampleLog(0, 23, 10), "limit", "3", "isolation", "read_committed")
                        .getPartitions(0);
        assertThat(offsets(page)).containsExactly(18L, 19L, 21L);
        assertThat(page.getLogEndOffset()).isEqualTo(22);
    }

    @Test
    void aKeyIsFoundHoweverFarBackItIs() {
        SampleLog log = new SampleLog(100, 200_000, 10);
        PartitionPage found = read(log, "partition", "1", "key", "k4321").getPartitions(0);
        assertThat(offsets(found))
                .containsExactly(
                        4321L, 43210L, 43211L, 43212L, 43213L, 43214L, 43215L, 43216L, 43217L,
                        43218L, 43219L);
        assertThat(found.getFromOffset()).isEqualTo(100);
    }

    @Test
    void whatWasNotFoundInTimeIsFoundByGoingOn() {
        SampleLog log = new SampleLog(0, 400, 1 << 20);
        String before = "0:400";
        int requests = 0;
        List<Long> found = List.of();
        while (found.isEmpty()) {
            PartitionPage page =
                    read(log, "partition", "0", "key", "k17", "limit", "1", "before", before)
                            .getPartitions(0);
            assertThat(page.getFromOffset()).isLessThan(Long.parseLong(before.substring(2)));
            before = "0:" + page.getFromOffset();
            found = offsets(page);
            requests++;
        }
        // k179 is the newest that has it.
        assertThat(found).containsExactly(179L);
        assertThat(requests).isGreaterThan(1);
        assertThat(log.fetches()).isLessThan(100 * requests);
    }

    @Test
    void aSlowSearchReportsItsProgressAndMissesNothing() {
        SampleLog log = new SampleLog(0, 300, 100_000);
        Duration fetch = Duration.ofMillis(600);
        List<Long> backwards = new ArrayList<>();
        for (long before = 300; before > 0; ) {
            PartitionPage page =
                    readSlowly(
                            fetch,
                            log,
                            "partition",
                            "0",
                            "where",
                            "key ~ 77",
                            "before",
                            "0:" + before);
            assertThat(page.getFromOffset()).isBetween(before - 100, before - 1);
            backwards.addAll(0, offsets(page));
            before = page.getFromOffset();
        }
        List<Long> forwards = new ArrayList<>();
        for (long at = 0; at < 300; ) {
            PartitionPage page =
                    readSlowly(fetch, log, "partition", "0", "where", "key ~ 77", "at", "0:" + at);
            assertThat(page.getNextOffset()).isBetween(at + 1, at + 20);
            forwards.addAll(offsets(page));
            at = page.getNextOffset();
        }
        assertThat(backwards).containsExactly(77L, 177L, 277L).isEqualTo(forwards);
    }

    @Test
    void aSubstringFilterPassesLargeRecordsWithLittleMemory() {
        SampleLog log = new SampleLog(0, 3, 1 << 20);
        RecordPage page = read(new HeapBudget(8 << 20), log, "value", "x", "offset", "0");
        assertThat(page.getPartitions(0).getNextOffset()).isEqualTo(3);
    }

    @Test
    void aRequestStopsAtItsTimeLimit() {
        SampleLog log = new SampleLog(0, 100, 1 << 20);
        PartitionPage page =
                readSlowly(Duration.ofSeconds(4), log, "partition", "0", "key", "x", "offset", "0");
        assertThat(log.fetches()).isEqualTo(3);
        assertThat(page.getNextOffset()).as("the third fetch was not examined").isEqualTo(2);
    }

    @Test
    void aFifthConcurrentSearchIsRejected() {
        RecordRoutes routes = new RecordRoutes(new ManualClock());
        assertThat(nestedSearches(routes, 4)).containsExactly(0L);
        assertThatThrownBy(() -> nestedSearches(routes, 5))
                .hasMessageContaining("limit of 4 record searches");
        assertThat(nestedSearches(routes, 4)).as("all have ended").containsExactly(0L);
    }

    /** Each search starts the next while it fetches. */
    private static List<Long> nestedSearches(RecordRoutes routes, int count) {
        Channel log =
                new SampleLog(0, 1, 1)
                        .channel(() -> {
                            if (count > 1) {
                                var _ = nestedSearches(routes, count - 1);
                            }
                        });
        return offsets(read(routes, HeapBudget.unlimited(), log, "search", "K0").getPartitions(0));
    }

    @Test
    void aTailStartsAtTheEndOfARangeOfPartitions() {
        RecordPage page =
                read(
                        new SampleLog(0, 9, 1),
                        "from",
                        "latest",
                        "firstPartition",
                        "1",
                        "partitionCount",
                        "5");
        assertThat(page.getPartitionsList())
                .singleElement()
                .satisfies(partition -> {
                    assertThat(partition.getPartition()).isEqualTo(1);
                    assertThat(partition.getNextOffset()).isEqualTo(9);
                    assertThat(partition.getRecordsList()).isEmpty();
                });
    }

    @Test
    void largeRecordsAreAsFewAsFit() {
        PartitionPage page =
                read(new SampleLog(0, 100, 300_000), "partition", "0").getPartitions(0);
        assertThat(offsets(page)).containsExactly(97L, 98L, 99L);
        assertThat(page.getFromOffset()).isEqualTo(97);
        page = read(new SampleLog(0, 9, 2 << 20), "partition", "0").getPartitions(0);
        assertThat(offsets(page)).as("one that is too large alone").containsExactly(8L);
    }

    @Test
    void aPageDoesNotKeepALargeRecordForEachPartition() {
        SampleLog log = new SampleLog(0, 1, 3 << 20);
        for (RecordPage page : List.of(read(log), read(log, "from", "earliest"))) {
            assertThat(page.getPartitionsList())
                    .extracting(one -> one.getNextOffset() - one.getFromOffset())
                    .as("the others are left for the next page")
                    .containsOnlyOnce(1L);
            assertThat(page.getSerializedSize()).isBetween(3 << 20, 5 << 20);
        }
        assertThatThrownBy(() -> read(new HeapBudget(1 << 20), log))
                .hasMessageContaining("The page needs more than");
    }

    @Test
    void forwardsFromAnOffsetAndOnFromThere() {
        SampleLog log = new SampleLog(10, 20, 10);
        PartitionPage page =
                read(log, "partition", "0", "offset", "12", "limit", "2").getPartitions(0);
        assertThat(offsets(page)).containsExactly(12L, 13L);
        assertThat(page.getNextOffset()).isEqualTo(14);
        page = read(log, "partition", "0", "at", "0:14", "limit", "50").getPartitions(0);
        assertThat(offsets(page)).containsExactly(14L, 15L, 16L, 17L, 18L, 19L);
        // What is not there any more begins where the log begins, what is not there yet is empty.
        assertThat(offsets(read(log, "offset", "0", "limit", "4").getPartitions(0)))
                .containsExactly(10L, 11L);
        assertThat(offsets(read(log, "offset", "99").getPartitions(0))).isEmpty();
    }
}
