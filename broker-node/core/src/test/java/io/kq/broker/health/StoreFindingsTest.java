package io.kq.broker.health;

import static io.kq.broker.health.FindingKind.STORE_FULL;
import static io.kq.broker.health.FindingKind.STORE_NEARLY_FULL;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.runtime.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoreFindingsTest {

    private static final long MIB = 1 << 20;

    private static List<Finding> findings(Store store, long limit, long... usedByNode) {
        return StoreFindings.of(
                IntStream.range(0, usedByNode.length)
                        .mapToObj(node ->
                                new NodeReport(
                                        node,
                                        List.of(),
                                        Optional.empty(),
                                        Map.of(store, new Usage(usedByNode[node], limit))))
                        .toList());
    }

    @Test
    void eightyPercentIsOneNoteForAllNodesThatHaveIt() {
        assertThat(findings(Store.ACLS, 100, 79, 79)).isEmpty();

        List<Finding> found = findings(Store.ACLS, 100, 80, 79, 99);

        assertThat(found).extracting(Finding::kind).containsExactly(STORE_NEARLY_FULL);
        assertThat(found.get(0).problem())
                .isEqualTo("The ACLs are near their limit on nodes 0, 2: 99 of 100.");
        assertThat(found.get(0).isProblem()).isFalse();
    }

    @Test
    void aStoreThatRejectsIsAProblemAndNamesOnlyTheNodesAtTheLimit() {
        List<Finding> found = findings(Store.OFFSETS, 8 * MIB, 7 * MIB, 8 * MIB - 200);

        assertThat(found).extracting(Finding::kind).containsExactly(STORE_FULL);
        assertThat(found.get(0).problem()).endsWith("limit on node 1: 8.0 MiB of 8.0 MiB.");
        assertThat(found.get(0).isProblem()).isTrue();
    }

    @Test
    void aStoreThatEvictsIsNoProblemAtItsLimit() {
        assertThat(findings(Store.PRODUCERS, 100, 150))
                .extracting(Finding::kind)
                .containsExactly(STORE_NEARLY_FULL);
    }

    @Test
    void aNodeOfAnOlderVersionYieldsNoFinding() {
        assertThat(StoreFindings.of(List.of(new NodeReport(0, List.of(), Optional.empty()))))
                .isEmpty();
    }
}
