package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.disk.DiskHealth;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogBreakerTest {

    private static final int BATCHES = 60;
    private static final long NOW = 1_790_000_000_000L;

    @TempDir Path directory;

    private final Bugs.Watch bugs = new Bugs.Watch();
    private final FailingLogFiles files = new FailingLogFiles();

    private static void planted() {
        throw new IndexOutOfBoundsException("planted");
    }

    @Test
    void aBugInAnAppendStopsTheLogUntilItIsRecovered() {
        assertStops(log -> {
            files.beforeWriting = LogBreakerTest::planted;
            log.append(Batches.of("late"), 0, NOW);
        });
    }

    @Test
    void aBugInATruncationStopsTheLogUntilItIsRecovered() {
        assertStops(log -> {
            files.beforeDeleting = LogBreakerTest::planted;
            log.truncateTo(1);
        });
    }

    private void assertStops(Consumer<PartitionLog> faulty) {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            for (int i = 0; i < BATCHES; i++) {
                log.append(Batches.of("value " + i), 0, NOW);
            }

            assertThatThrownBy(() -> faulty.accept(log))
                    .isInstanceOfSatisfying(
                            RejectedException.class, e -> assertThat(e.definite()).isFalse());
            files.beforeWriting = () -> {};
            files.beforeDeleting = () -> {};

            assertThat(log.isWritable()).isFalse();
            assertThatThrownBy(() -> log.append(Batches.of("x"), 0, NOW))
                    .hasMessageContaining("out of service");
            assertThatThrownBy(() -> log.deleteRecords(BATCHES))
                    .hasMessageContaining("out of service");
            assertThatThrownBy(() -> log.truncateTo(0)).hasMessageContaining("out of service");
            test.runBackground();
            assertThat(test.health()).isEqualTo(DiskHealth.WRITABLE);
            assertThat(bugs.count()).isOne();
        }
        try (TestStore test = new TestStore(directory)) {
            assertThat(test.store.wasCleanShutdown()).isFalse();
            assertThat(test.open().logStartOffset()).isZero();
            assertThat(test.open().append(Batches.of("next"), 0, NOW).baseOffset())
                    .isEqualTo(BATCHES);
        }
    }
}
