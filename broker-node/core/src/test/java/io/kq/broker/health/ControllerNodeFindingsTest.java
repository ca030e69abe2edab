package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.Endpoint;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.VotersChanged;
import io.kq.metadata.record.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Node 0 is the only voter. */
class ControllerNodeFindingsTest {

    static MetadataRecord node(int id, boolean controllerOnly, String... listeners) {
        List<Endpoint> endpoints =
                Stream.of(listeners).map(name -> new Endpoint(name, "h", 1, "PLAINTEXT")).toList();
        return new BrokerRegistered(
                id, new UUID(1, id), 1, endpoints, "", List.of(), true, "test", 1, controllerOnly);
    }

    private static List<String> problems(MetadataRecord... nodes) {
        List<MetadataRecord> records = new ArrayList<>(List.of(nodes));
        records.add(new VotersChanged(new VoterSet(1, List.of(SampleCluster.voter(0)))));
        return ControllerNodeFindings.of(ImageRecords.restore(records, 1, 1)).stream()
                .map(Finding::problem)
                .toList();
    }

    @Test
    void aVotingControllerWithTheBrokersListenersNeedsNoAdvice() {
        assertThat(problems(node(0, true, "CLIENT"), node(1, false, "CLIENT"))).isEmpty();
    }

    @Test
    void controllersWithoutBrokersAreNoted() {
        assertThat(problems(node(0, true))).containsExactly("No broker has registered.");
    }

    @Test
    void aControllerThatDoesNotVoteIsNoted() {
        assertThat(problems(node(0, false), node(1, true)))
                .containsExactly("Controller-only node 1 is not a voter.");
    }
}
