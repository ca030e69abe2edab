package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.HealthReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The findings of the cluster's own health model, sorted into the doctor's checks. */
final class ClusterCheck {

    private static final Set<String> AREAS_BESIDE_NODES =
            Set.of("quorum", "shards", "partitions", "disks");

    private ClusterCheck() {}

    static Learned<List<Finding>> quorum(Facts facts) {
        return in(facts, "quorum"::equals, betterAddress(facts).stream().toList());
    }

    static Learned<List<Finding>> shards(Facts facts) {
        return in(facts, "shards"::equals, List.of());
    }

    /** Includes areas that only a newer node knows, so that no finding is dropped. */
    static Learned<List<Finding>> nodes(Facts facts) {
        return in(facts, area -> !AREAS_BESIDE_NODES.contains(area), List.of());
    }

    static Learned<List<Finding>> partitions(Facts facts) {
        return in(facts, "partitions"::equals, List.of());
    }

    static Learned<List<Finding>> disks(Facts facts) {
        return in(facts, "disks"::equals, DiskCheck.nearlyFull(facts.nodes()));
    }

    private static Learned<List<Finding>> in(
            Facts facts, Predicate<String> area, List<Finding> own) {
        if (!facts.health().isKnown()) {
            return Learned.unknown(facts.health().problem());
        }
        Stream<Finding> reported =
                facts.health().value().orElseThrow().findings().stream()
                        .filter(finding -> area.test(finding.area()))
                        .map(Finding::of);
        return Learned.of(Stream.concat(reported, own.stream()).toList());
    }

    /** A node that is cut off takes everyone else for down; only a client can see otherwise. */
    private static Optional<Finding> betterAddress(Facts facts) {
        if (!facts.health().value().map(HealthReport::stale).orElse(false)) {
            return Optional.empty();
        }
        int asked = facts.cluster().value().map(ClusterDescription::answeredBy).orElse(-1);
        return facts.addresses().stream()
                .filter(address ->
                        address.answer()
                                .value()
                                .filter(node ->
                                        node.nodeId() != asked && node.metadataLeader() >= 0)
                                .isPresent())
                .findFirst()
                .map(address ->
                        Finding.warning(
                                "Node " + asked + " has no active controller, but other nodes do.",
                                "It is cut off from them. This report is its view and may"
                                        + " be stale.",
                                "kq doctor -b " + address.address()));
    }
}
