package io.kq.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.VoterSet.Voter;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShardVotersTest {

    private static Voter voter(int id, int log) {
        return new Voter(id, new UUID(log, id), "kq-" + id, 9093);
    }

    @Test
    void shardThatIsSeveralChangesBehindChangesOneNodeAtATimeAndRemovesLast() {
        List<Voter> wanted = List.of(voter(1, 7), voter(2, 0));
        List<Voter> first =
                ShardVoters.nextStep(List.of(voter(0, 0), voter(1, 0)), wanted).orElseThrow();
        assertThat(first).containsExactly(voter(0, 0), voter(1, 7));
        List<Voter> second = ShardVoters.nextStep(first, wanted).orElseThrow();
        assertThat(second).containsExactly(voter(0, 0), voter(1, 7), voter(2, 0));
        assertThat(ShardVoters.nextStep(second, wanted)).contains(wanted);
        assertThat(ShardVoters.nextStep(wanted, wanted)).isEmpty();
    }

    @Test
    void newAddressIsNoVoterChange() {
        Voter moved = new Voter(0, new UUID(0, 0), "elsewhere", 1);
        assertThat(ShardVoters.nextStep(List.of(voter(0, 0)), List.of(moved))).isEmpty();
    }
}
