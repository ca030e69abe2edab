package io.kq.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Mutant;
import io.kq.runtime.Seeds;
import io.kq.runtime.SourceEdit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups through random joins, leaves, subscriptions and delays: G1 and G2 after every step. */
class GroupSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.group.seeds", 2_000);
    private static final int STEPS = 200;

    private static String firstViolation(boolean versionsCount, int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            try {
                new SimulatedGroup(seed, versionsCount).run(STEPS);
            } catch (AssertionError broken) {
                return "seed " + seed + ": " + broken.getMessage();
            }
        }
        return "";
    }

    private static String firstViolationWith(SourceEdit bug) throws Exception {
        return Mutant.call(bug, () -> firstViolation(true, SEEDS));
    }

    @Test
    void holdsItsInvariantsThroughAnySchedule() {
        assertThat(firstViolation(true, Seeds.count(SEEDS))).isEmpty();
    }

    @Test
    @Tag("heavy")
    void findsThatAPartitionIsGivenBeforeItIsReleased() throws Exception {
        SourceEdit atOnce =
                new SourceEdit(
                        "HandOver",
                        "getting(member, group, owned));",
                        """
                        getting(member, group, owned));
                        members.replaceAll((id, member) -> {
                            var assigned = new HashMap<>(member.assigned());
                            for (var partition : group.target().of(id)) {
                                assigned.putIfAbsent(partition, group.epoch());
                            }
                            return member.with(member.epoch(), assigned, member.revoking());
                        });
                        """);
        assertThat(firstViolationWith(atOnce)).contains("G1");
    }

    @Test
    void findsThatALateWordIsTakenForAnAnswer() {
        assertThat(firstViolation(false, SEEDS)).contains("G1: read");
    }

    @Test
    @Tag("heavy")
    void findsThatACommitIsTakenOfAnyEpoch() throws Exception {
        SourceEdit anyEpoch =
                new SourceEdit("CommitRule", "since <= epoch && epoch <= member.epoch()", "true");
        assertThat(firstViolationWith(anyEpoch)).contains("G2");
    }

    @Test
    @Tag("heavy")
    void findsThatACommitIsTakenOfWhoDoesNotOwnThePartition() throws Exception {
        SourceEdit anyMember =
                new SourceEdit("CommitRule", "return Verdict.NOT_OWNED;", "return Verdict.TAKEN;");
        assertThat(firstViolationWith(anyMember)).contains("G2");
    }
}
