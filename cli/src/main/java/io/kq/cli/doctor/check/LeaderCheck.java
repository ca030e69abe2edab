package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Whether nodes have their share of the work, as far as leaderships tell. */
final class LeaderCheck {

    /** Below this many a node, shares differ by chance. */
    private static final int LEADERS_MIN = 10;

    private LeaderCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        if (!facts.cluster().isKnown() || !facts.topics().isKnown()) {
            return Learned.unknown(
                    facts.cluster().isKnown()
                            ? facts.topics().problem()
                            : facts.cluster().problem());
        }
        List<BrokerDescription> working =
                facts.cluster().value().orElseThrow().replicaHosts().stream()
                        .filter(node -> node.up() && !node.draining())
                        .toList();
        int all = working.stream().mapToInt(BrokerDescription::leaderCount).sum();
        if (working.size() < 2 || all < LEADERS_MIN * working.size()) {
            return Learned.of(List.of());
        }
        BrokerDescription busiest =
                working.stream()
                        .max(Comparator.comparingInt(BrokerDescription::leaderCount))
                        .orElseThrow();
        // Half as much again as its share.
        if (2 * busiest.leaderCount() * working.size() <= 3 * all) {
            return Learned.of(List.of());
        }
        List<Finding> findings = new ArrayList<>();
        long misled = misled(facts.topics().value().orElseThrow());
        findings.add(
                Finding.note(
                        "Node "
                                + busiest.id()
                                + " leads "
                                + busiest.leaderCount()
                                + " of "
                                + all
                                + " partitions; an even share is "
                                + all / working.size()
                                + ".",
                        "It carries more load than the other nodes and will saturate first.",
                        misled > 0
                                ? "kq leaders --elect --election-type preferred"
                                        + " --all-topic-partitions"
                                : "kq cluster balance"));
        return Learned.of(findings);
    }

    /** Partitions that their first replica could lead and does not. */
    private static long misled(List<TopicDescription> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(LeaderCheck::isMisled)
                .count();
    }

    private static boolean isMisled(PartitionDescription partition) {
        int preferred = partition.replicas().get(0);
        return partition.leader() >= 0
                && partition.leader() != preferred
                && partition.isr().contains(preferred);
    }
}
