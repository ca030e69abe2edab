package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Nodes that run different versions. */
final class VersionCheck {

    private VersionCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        if (!facts.cluster().isKnown()) {
            return Learned.unknown(facts.cluster().problem());
        }
        Map<String, List<Integer>> byVersion = new TreeMap<>();
        facts.nodes().stream()
                .filter(BrokerDescription::up)
                .forEach(node ->
                        byVersion
                                .computeIfAbsent(node.version(), v -> new ArrayList<>())
                                .add(node.id()));
        if (byVersion.size() < 2) {
            return Learned.of(List.of());
        }
        List<String> each = new ArrayList<>();
        byVersion.forEach((version, ids) -> each.add(version + " (" + Words.nodes(ids) + ")"));
        return Learned.of(
                List.of(
                        Finding.note(
                                "Nodes run different versions: " + String.join(", ", each) + ".",
                                "This is expected during a rolling upgrade, and should not last.",
                                "upgrade the remaining nodes, one at a time")));
    }
}
