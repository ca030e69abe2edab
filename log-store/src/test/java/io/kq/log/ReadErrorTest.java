package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whichever read of an operation fails, its caller sees success or STORAGE_FAULT. */
class ReadErrorTest {

    @TempDir Path directory;

    static Stream<Named<BiConsumer<TestStore, PartitionLog>>> operations() {
        return Stream.of(
                Named.of("read", (test, log) -> log.read(4, 6, 1000).close()),
                Named.of("find a timestamp", (test, log) -> log.findByTimestamp(Batches.NOW, 6)),
                Named.of("find an epoch", (test, log) -> log.endOffsetForEpoch(1)),
                Named.of("truncate", (test, log) -> log.truncateTo(2)),
                Named.of(
                        "stop",
                        (test, log) -> {
                            log.append(Batches.of("x".repeat(1900)), 9, Batches.NOW);
                            test.close();
                        }));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void noOtherExceptionEscapes(BiConsumer<TestStore, PartitionLog> operation) {
        int goodReads = 0;
        while (meetsTheError(operation, goodReads)) {
            goodReads++;
        }
        assertThat(goodReads).as("reads of the operation").isPositive();
    }

    private boolean meetsTheError(BiConsumer<TestStore, PartitionLog> operation, int goodReads) {
        Path root = directory.resolve("run-" + goodReads);
        fill(root);
        FailingLogFiles files = new FailingLogFiles();
        try (TestStore test = new TestStore(root, files)) {
            PartitionLog log = test.open();
            failAfter(files, goodReads);

            Throwable thrown = catchThrowable(() -> operation.accept(test, log));

            files.beforeNextRead = () -> {};
            if (thrown != null) {
                assertThat(thrown).isInstanceOf(RejectedException.class);
                assertThat(((RejectedException) thrown).code()).isEqualTo(ErrorCode.STORAGE_FAULT);
            }
            return files.readFails;
        }
    }

    private static void fill(Path root) {
        try (TestStore test = new TestStore(root)) {
            PartitionLog log = test.open();
            for (int epoch = 0; epoch < 6; epoch++) {
                log.append(Batches.of("x".repeat(500)), epoch, Batches.NOW);
            }
        }
    }

    private static void failAfter(FailingLogFiles files, int goodReads) {
        files.beforeNextRead =
                goodReads == 0
                        ? () -> files.readFails = true
                        : () -> failAfter(files, goodReads - 1);
    }
}
