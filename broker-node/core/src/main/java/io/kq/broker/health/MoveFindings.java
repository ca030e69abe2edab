package io.kq.broker.health;

import io.kq.metadata.balancer.StalledMove;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Findings about the balancer's moves, which only the active controller reports. Pure. */
final class MoveFindings {

    private static final String SET =
            "kq configs --alter --entity-type brokers --entity-default --add-config ";

    private final HealthFacts facts;
    private final List<StalledMove> moves;

    private MoveFindings(HealthFacts facts, List<StalledMove> moves) {
        this.facts = facts;
        this.moves = moves;
    }

    static List<Finding> of(HealthFacts facts) {
        List<StalledMove> all =
                facts.reports().values().stream()
                        .flatMap(report -> report.details().stream())
                        .flatMap(details -> details.stalledMoves().stream())
                        .distinct()
                        .toList();
        List<StalledMove> reverted = all.stream().filter(StalledMove::isReverted).toList();
        List<StalledMove> waiting = all.stream().filter(move -> !move.isReverted()).toList();
        List<Finding> findings = new ArrayList<>();
        if (!reverted.isEmpty()) {
            findings.add(new MoveFindings(facts, reverted).reverted());
        }
        if (!waiting.isEmpty()) {
            findings.add(new MoveFindings(facts, waiting).waiting());
        }
        return findings;
    }

    private Finding reverted() {
        int attempts = moves.stream().mapToInt(StalledMove::revertCount).max().orElseThrow();
        List<String> steps = stepsForBrokers();
        steps.add(
                SET
                        + "balancer.rate=RATE (raise it, or 0 for no limit;"
                        + " replication.catchup.rate applies too)");
        steps.add("kq cluster balance");
        return new Finding(
                FindingKind.MOVE_STALLED,
                moves.size(),
                Phrases.count(moves.size(), "balancing move", "was", "were")
                        + " reverted"
                        + (attempts == 1
                                ? ""
                                : (moves.size() == 1 ? " " : " up to ") + attempts + " times")
                        + " after balancer.move.timeout without progress"
                        + partitions(),
                "The new replicas did not gain on their leaders. The cluster stays unbalanced, and"
                        + " lost replicas stay missing, until another attempt succeeds.",
                steps);
    }

    private Finding waiting() {
        List<String> steps = stepsForBrokers();
        steps.add(SET + "balancer.max.moves=N (raise it if these moves hold up others)");
        steps.add("kq cluster balance");
        return new Finding(
                FindingKind.MOVE_STALLED,
                moves.size(),
                Phrases.count(moves.size(), "balancing move", "has", "have")
                        + " made no progress for balancer.move.timeout and cannot be reverted"
                        + partitions(),
                "Such a move waits for a leader, or for a replica to rejoin the ISR. Meanwhile it"
                        + " counts against balancer.max.moves.",
                steps);
    }

    private String partitions() {
        List<TopicPartition> visible =
                moves.stream()
                        .map(StalledMove::partition)
                        .filter(partition -> facts.topicVisible().test(partition.topic()))
                        .toList();
        return Phrases.listing(visible, moves.size());
    }

    private List<String> stepsForBrokers() {
        List<Integer> brokers =
                moves.stream().flatMap(move -> move.brokers().stream()).distinct().toList();
        List<Integer> down = brokers.stream().filter(id -> !facts.isUp(id)).toList();
        List<Integer> up = brokers.stream().filter(facts::isUp).toList();
        List<String> steps = new ArrayList<>();
        if (!down.isEmpty()) {
            steps.add("start " + Phrases.nodes(down));
        }
        if (!up.isEmpty()) {
            steps.add("check the log, disk and network of " + Phrases.nodes(up));
        }
        return steps;
    }
}
