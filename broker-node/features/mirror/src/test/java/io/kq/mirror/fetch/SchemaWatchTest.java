package io.kq.mirror.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaWatchTest {
    private static final int COPIED_ID = 50;

    private final List<OptionalInt> asked = new ArrayList<>();

    private final class Cluster implements SchemaWatch.Cluster {
        @Override
        public CompletableFuture<IntPredicate> schemaIds() {
            return CompletableFuture.completedFuture(id -> id == COPIED_ID);
        }

        @Override
        public CompletableFuture<Optional<Duration>> pollAge(String mirror, OptionalInt awaitedId) {
            asked.add(awaitedId);
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    /** A partition without a source leader goes on naming the id at which it has stopped. */
    @Test
    void anIdThatHasArrivedDoesNotHideThoseOfOtherPartitions() {
        SchemaWatch watch = new SchemaWatch(new Cluster(), new ManualClock(), "old");
        watch.setRequired(true);

        watch.refresh(IntStream.of(COPIED_ID, 7));
        watch.refresh(IntStream.of(COPIED_ID, 7));

        assertThat(asked).containsExactly(OptionalInt.of(COPIED_ID), OptionalInt.of(7));
    }
}
