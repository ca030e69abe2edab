package io.kq.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class DevStateTest {

    @Test
    void oneNodeVotesWhileTwoWouldNeedEachOther() {
        assertThat(DevState.born(1, 9092).voters()).isEqualTo(1);
        assertThat(DevState.born(2, 9092).voters()).isEqualTo(1);
    }

    @Test
    void threeNodesVoteFromThreeBrokersOn() {
        assertThat(DevState.born(3, 9092).voters()).isEqualTo(3);
        assertThat(DevState.born(7, 9092).voters()).isEqualTo(3);
    }

    @Test
    void addedNodesDoNotVote() {
        DevState grown = DevState.born(1, 9092).grownTo(3);

        assertThat(grown).isEqualTo(new DevState(3, 1, 9092));
    }

    @Test
    void neverShrinks() {
        assertThatThrownBy(() -> DevState.born(3, 9092).grownTo(1))
                .hasMessage("The data belongs to a cluster of 3 brokers, more than 1.");
    }

    @Test
    void aLoneVoterMovesToOtherPortsAndSeveralDoNot() {
        assertThat(DevState.born(2, 9092).movedTo(19_092).portBase()).isEqualTo(19_092);
        assertThat(DevState.born(3, 9092).movedTo(9092).portBase()).isEqualTo(9092);
        assertThatThrownBy(() -> DevState.born(3, 9092).movedTo(19_092))
                .hasMessageContaining("voters with port base 9092");
    }

    @Test
    void refusesBrokersAndPortsThatCannotBe() {
        assertThatThrownBy(() -> DevState.born(0, 9092)).hasMessageContaining("1 to 32");
        assertThatThrownBy(() -> DevState.born(33, 9092)).hasMessageContaining("1 to 32");
        assertThatThrownBy(() -> DevState.born(1, 0)).hasMessageContaining("--port-base is 0");
        assertThatThrownBy(() -> DevState.born(1, 65_500)).hasMessageContaining("65215");
    }

    @Test
    void theControllersAreAnOddNumberThatCannotChange() {
        assertThatThrownBy(() -> DevState.born(3, 9092, 2)).hasMessageContaining("0, 1, 3 or 5");
        assertThatThrownBy(() -> DevState.born(30, 9092, 3)).hasMessageContaining("1 to 29");
        assertThatThrownBy(() -> DevState.born(3, 9092).requireControllers(3))
                .hasMessageContaining("0 controller-only");
    }
}
