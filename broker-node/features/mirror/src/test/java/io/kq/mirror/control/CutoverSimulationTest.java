package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** {@code -Dkq.seed=N} is the first seed, and {@code -Dkq.seeds=N} their number. */
class CutoverSimulationTest {
    private static final int SEEDS = 25;

    @Test
    void applicationsSeeWhatTheyWroteAcrossCutovers() {
        simulate(
                (seed, events) -> new CutoverRun(seed, events).run(),
                List.of("promote", "interrupted", "failover", "resync", "trial", "widen", "stop"));
    }

    @Test
    void aMirrorChangesNobodysAccessToAnythingElse() {
        simulate(
                (seed, events) -> new SharedClusterRun(seed, events).run(),
                List.of(
                        "create",
                        "refused",
                        "discard",
                        "later",
                        "staged",
                        "promote",
                        "blocked",
                        "failover",
                        "reverse",
                        "equal",
                        "differs"));
    }

    @Test
    void aLaterApplicationIsAsSafeAsAnEarlierOne() {
        simulate(
                (seed, events) -> new LaterApplicationRun(seed, events).run(),
                List.of("topic", "grant", "refused"));
    }

    private static void simulate(BiConsumer<Long, Consumer<String>> run, List<String> expected) {
        Long first = Long.getLong("kq.seed");
        int count = Integer.getInteger("kq.seeds", first == null ? Seeds.count(SEEDS) : 1);
        Set<String> kinds = new HashSet<>();
        for (int i = 0; i < count; i++) {
            long seed = (first == null ? 0 : first) + i;
            List<String> events = new ArrayList<>();
            try {
                run.accept(seed, events::add);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "-Dkq.seed=" + seed + ": " + e.getMessage() + "\n" + events, e);
            }
            events.forEach(event -> kinds.add(event.split(" ", -1)[0]));
        }
        if (count >= SEEDS) {
            assertThat(kinds).containsAll(expected);
        }
    }
}
