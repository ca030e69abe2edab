package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.TransactionBatches.batch;
import static io.kq.log.TransactionBatches.end;
import static io.kq.log.TransactionBatches.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.producer.ProducerSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTieringTest {

    @TempDir Path directory;

    @Test
    void producerStateAtAnOffsetMatchesTheLogsHistory() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open();
            Map<Long, Map<Long, Long>> open = new TreeMap<>();
            for (int i = 0; i < 60; i++) {
                write(log, i + 1, batch(7, i, 0, "a=" + i));
                open.put(log.logEndOffset(), log.transactions().openTransactions());
                end(log, 7, i + 1, i + 1, i % 2 == 0);
                open.put(log.logEndOffset(), Map.of());
                if (i == 30) {
                    store.runBackground();
                }
            }
            assertThat(log.tiering().segments()).hasSizeGreaterThan(3);
            open.forEach((offset, expected) ->
                    assertThat(
                                    log.tiering()
                                            .producersAt(offset)
                                            .orElseThrow()
                                            .transactions()
                                            .open())
                            .isEqualTo(expected));
            assertThat(log.tiering().producersAt(3).orElseThrow().transactions().open())
                    .isEqualTo(Map.of(7L, 2L));
            assertThat(log.tiering().producersAt(121)).isEmpty();
        }
    }

    @Test
    void aLogThatBeginsWithProducersKeepsThemOverRestarts() throws IOException {
        Files.createDirectories(directory.resolve("leader"));
        Files.createDirectories(directory.resolve("follower"));
        ProducerSnapshot snapshot;
        try (TestStore store = new TestStore(directory.resolve("leader"))) {
            PartitionLog log = store.open();
            log.append(Batches.idempotent(5, 0, 0, "x"), 1, NOW);
            write(log, 1, batch(7, 0, 0, "a=1"));
            log.append(Batches.of("y"), 1, NOW);
            snapshot = log.tiering().producersAt(2).orElseThrow();
        }
        try (TestStore store = new TestStore(directory.resolve("follower"))) {
            store.open().tiering().beginAt(snapshot);
        }
        for (int restart = 0; restart < 2; restart++) {
            try (TestStore store = new TestStore(directory.resolve("follower"))) {
                PartitionLog log = store.open();
                assertThat(log.append(Batches.idempotent(5, 0, 0, "x"), 1, NOW).duplicate())
                        .isTrue();
                assertThat(log.transactions().openTransactions()).isEqualTo(Map.of(7L, 1L));
                log.append(Batches.of("z"), 1, NOW);
            }
        }
    }
}
