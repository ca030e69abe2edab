package io.kq.broker.partition.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Mutant;
import io.kq.runtime.SourceEdit;
import java.util.EnumMap;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation is able to find what it looks for: every wrong rule breaks an invariant. */
@Tag("slow")
class ReplicationCanaryTest {

    private static final int SEEDS = Integer.getInteger("kq.replication.canary.seeds", 5_000);

    @ParameterizedTest
    @EnumSource(Canary.class)
    void findsTheWrongRule(Canary canary) throws Exception {
        Optional<String> found =
                Mutant.call(
                        canary.edits(),
                        () -> firstViolation(canary.rules(), canary.focus(), SEEDS));
        assertThat(found).as("%s in %d seeds", canary, SEEDS).isPresent();
        System.out.println(canary + " at " + found.orElseThrow());
    }

    /** Otherwise a fault of the class loader would count as every bug. */
    @Test
    void findsNothingInAnUnchangedCopy() throws Exception {
        SourceEdit none = new SourceEdit("LeaderCore", "class LeaderCore", "class LeaderCore");
        assertThat(Mutant.call(none, () -> firstViolation(Rules.STANDARD, Set.of(), 20))).isEmpty();
    }

    private static Optional<String> firstViolation(Rules rules, Set<Fault> focus, int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            String found = Schedules.violation(seed, rules, focus, new EnumMap<>(Sometimes.class));
            if (found != null) {
                return Optional.of("seed " + seed + ": " + found);
            }
        }
        return Optional.empty();
    }
}
