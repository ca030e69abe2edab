package io.kq.broker.health;

import static io.kq.broker.health.ControllerNodeFindingsTest.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.MetadataRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListenerFindingsTest {

    private static List<String> problems(MetadataRecord... nodes) {
        return ListenerFindings.of(ImageRecords.restore(List.of(nodes), 1, 1)).stream()
                .filter(Finding::isProblem)
                .map(Finding::problem)
                .toList();
    }

    @Test
    void everyNodeThatLacksABrokersListenerFailsHealth() {
        assertThat(problems(node(0, true), node(1, false, "EXTERNAL"), node(2, false)))
                .containsExactly(
                        "Controller-only node 0 has no listener EXTERNAL.",
                        "Broker 2 has no listener EXTERNAL.");
    }

    @Test
    void aControllerMayHaveAListenerOfItsOwn() {
        assertThat(problems(node(0, true, "EXTERNAL", "OPS"), node(1, false, "EXTERNAL")))
                .isEmpty();
    }
}
