package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.shell.Quantity;
import io.kq.client.admin.NodeAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Whether clocks go together. */
final class ClockCheck {

    private static final Duration SKEW_MAX = Duration.ofSeconds(5);

    private ClockCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        if (facts.nobodyAnswers()) {
            return Learned.unknown(facts.cluster().problem());
        }
        Map<Integer, Duration> ahead = new TreeMap<>();
        for (AddressFacts address : facts.addresses()) {
            address.answer()
                    .value()
                    .filter(NodeAnswer::tellsTime)
                    .ifPresent(answer -> ahead.put(answer.nodeId(), address.clockAhead()));
        }
        Map<Integer, Duration> wrong = new TreeMap<>(ahead);
        wrong.values().removeIf(by -> by.abs().compareTo(SKEW_MAX) <= 0);
        if (wrong.isEmpty()) {
            return Learned.of(List.of());
        }
        // What all nodes agree on is right.
        boolean here = wrong.size() == ahead.size() && ahead.size() > 1 && agree(ahead);
        List<Finding> findings = new ArrayList<>();
        if (here) {
            Duration off = ahead.values().iterator().next().negated();
            findings.add(
                    finding("The clock of this machine is " + words(off) + " those of all nodes."));
        } else {
            wrong.forEach((id, by) ->
                    findings.add(
                            finding(
                                    "The clock of node "
                                            + id
                                            + " is "
                                            + words(by)
                                            + " that of this machine.")));
        }
        return Learned.of(findings);
    }

    private static boolean agree(Map<Integer, Duration> ahead) {
        Duration first = ahead.values().iterator().next();
        return ahead.values().stream()
                .allMatch(each -> each.minus(first).abs().compareTo(SKEW_MAX) <= 0);
    }

    private static String words(Duration ahead) {
        return Quantity.age(ahead.abs()) + (ahead.isNegative() ? " behind" : " ahead of");
    }

    private static Finding finding(String problem) {
        return Finding.warning(
                problem,
                "Records get wrong timestamps, which affects retention, --since and time lag."
                        + " Certificates may be treated as expired.",
                "timedatectl (on that machine; shows whether its clock is synchronized)");
    }
}
