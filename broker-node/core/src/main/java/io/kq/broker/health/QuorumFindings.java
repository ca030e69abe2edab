package io.kq.broker.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Findings about the metadata quorum. Pure. */
final class QuorumFindings {

    /** A voter that keeps up is never this many entries behind. */
    private static final long LAG_MAX = 1_000;

    /** With this many brokers the quorum could survive the loss of one. */
    private static final int BROKERS_FOR_REDUNDANCY = 3;

    private QuorumFindings() {}

    static List<Finding> of(HealthFacts facts, RaftGroupHealth quorum) {
        if (quorum.leaderId() < 0) {
            return List.of(noController(quorum));
        }
        List<Finding> findings = new ArrayList<>();
        List<Integer> isolated =
                facts.reports().keySet().stream()
                        .filter(id ->
                                facts.details(id).filter(d -> d.controllerId() < 0).isPresent())
                        .toList();
        if (!isolated.isEmpty()) {
            findings.add(isolated(isolated));
        }
        quorum.down().forEach(voter -> findings.add(down(facts, quorum, voter)));
        quorum.lags()
                .forEach((voter, lag) -> {
                    if (lag > LAG_MAX && quorum.up().contains(voter)) {
                        findings.add(lagging(voter, lag));
                    }
                });
        int voters = quorum.voters().size();
        if (voters == 1 && facts.image().brokers().size() >= BROKERS_FOR_REDUNDANCY) {
            findings.add(singleVoter(facts, quorum.voters().get(0)));
        }
        if (voters > 0 && voters % 2 == 0) {
            findings.add(
                    Finding.of(
                            FindingKind.EVEN_VOTERS,
                            1,
                            "There are " + voters + " metadata voters.",
                            "An even number tolerates no more failures than one voter fewer.",
                            "use 1, 3 or 5 voters: kq cluster add-voter, or remove-voter"));
        }
        return Collections.unmodifiableList(findings);
    }

    private static Finding noController(RaftGroupHealth quorum) {
        int up = quorum.up().size();
        return Finding.of(
                FindingKind.NO_CONTROLLER,
                1,
                String.format(
                        Locale.ROOT,
                        "There is no metadata leader: %s of %s %s, and a majority is %s.",
                        up,
                        quorum.voters().size(),
                        up == 1 ? "voters answers" : "voters answer",
                        quorum.majority()),
                "Metadata cannot change and partition leaders cannot fail over. Only partitions"
                        + " whose in-sync replicas are all up accept writes, and only with"
                        + " acks=all.",
                quorum.hasMajority() || quorum.voters().isEmpty()
                        ? "check again in a few seconds; if no leader is elected, check that the"
                                + " voters can reach each other's metadata.listener"
                        : String.format(
                                Locale.ROOT,
                                "start %s (%s more needed)",
                                Phrases.nodes(quorum.down()),
                                quorum.majority() - up),
                "kq cluster quorum");
    }

    private static Finding isolated(List<Integer> nodes) {
        return Finding.of(
                FindingKind.NODE_ISOLATED,
                nodes.size(),
                Phrases.numbered("Node", nodes)
                        + (nodes.size() == 1 ? " has" : " have")
                        + " no contact with the active controller.",
                "A node that is cut off, or has just started, serves stale metadata.",
                "check that the machine can reach metadata.listener and node.listener of the"
                        + " voters");
    }

    private static Finding down(HealthFacts facts, RaftGroupHealth quorum, int voter) {
        String problem = "Metadata voter " + voter + " is down.";
        int spare = quorum.up().size() - quorum.majority();
        String margin =
                spare == 0
                        ? "If one more voter stops, metadata changes, failover and consumer groups"
                                + " stop."
                        : Phrases.count(spare, "more voter", "can", "can")
                                + " stop before the quorum loses its majority.";
        if (facts.reports().containsKey(voter) && facts.isUp(voter)) {
            return Finding.of(
                    FindingKind.VOTER_DOWN,
                    1,
                    problem,
                    "The node runs but does not vote: its disk was replaced, or the leader cannot"
                            + " reach its metadata.listener. "
                            + margin,
                    "kq cluster replace-voter " + voter + " (if its disk was replaced)");
        }
        return Finding.of(
                FindingKind.VOTER_DOWN,
                1,
                problem,
                margin,
                "start node " + voter,
                "kq cluster remove-voter " + voter + " (if it will not come back)");
    }

    private static Finding lagging(int voter, long lag) {
        return Finding.of(
                FindingKind.VOTER_LAGGING,
                1,
                "Metadata voter " + voter + " is " + lag + " entries behind.",
                "It cannot become leader until it catches up. Its disk or network is slow, or it"
                        + " has just started.",
                "kq cluster quorum (repeat it: LAG should shrink)");
    }

    private static Finding singleVoter(HealthFacts facts, int voter) {
        return new Finding(
                FindingKind.SINGLE_VOTER,
                1,
                "Node " + voter + " is the only metadata voter.",
                "While it is down, metadata changes, failover and consumer groups stop. If its"
                        + " disk is lost, so are the metadata and all committed offsets.",
                facts.image().brokers().keySet().stream()
                        .filter(id -> id != voter)
                        .sorted(
                                Comparator.comparing((Integer id) -> !facts.isUp(id))
                                        .thenComparing(id -> !facts.image().isControllerOnly(id)))
                        .limit(BROKERS_FOR_REDUNDANCY - 1)
                        .map(id -> "kq cluster add-voter " + id)
                        .toList());
    }
}
