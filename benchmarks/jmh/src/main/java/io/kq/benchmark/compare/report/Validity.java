package io.kq.benchmark.compare.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which samples may be published. Pure.
 *
 * @param roundsMin the measured rounds that a row needs
 */
public record Validity(int roundsMin) {

    /** For rounds of a few seconds. */
    public static final Validity SHORT_ROUNDS = new Validity(5);

    private static final Validity LONG_ROUNDS = new Validity(3);
    private static final Duration LONG_ROUND = Duration.ofSeconds(40);
    private static final double STEAL_PERCENT_MAX = 5;

    /** Not 100, because the last record's own latency counts as lost time. */
    private static final double ACHIEVED_PERCENT_MIN = 98;

    public static Validity forRoundsOf(Duration length) {
        return length.compareTo(LONG_ROUND) < 0 ? SHORT_ROUNDS : LONG_ROUNDS;
    }

    /** False only if the workload offers a fixed rate, and the contender has fallen behind. */
    public static boolean keepsUp(Results results, String workload, Contender contender) {
        return shortfall(results, workload, contender).isEmpty();
    }

    private static Optional<Double> shortfall(
            Results results, String workload, Contender contender) {
        return results.median(workload, Sample.ACHIEVED, contender)
                .filter(percent -> percent < ACHIEVED_PERCENT_MIN);
    }

    /** Why a contender's samples are invalid. Empty if they are valid, or if it has none. */
    public List<String> problems(Results results, String workload, Contender contender) {
        List<String> problems = new ArrayList<>();
        if (!results.has(workload, contender)) {
            return problems;
        }
        // Every round records the steal, so a round without it does not count.
        int rounds = results.values(workload, Sample.STEAL, contender).size();
        if (rounds < roundsMin) {
            problems.add(rounds + " of " + roundsMin + " rounds");
        }
        problems.addAll(coldness(results, workload, contender));
        results.median(workload, Sample.STEAL, contender)
                .filter(steal -> steal > STEAL_PERCENT_MAX)
                .ifPresent(steal -> problems.add("CPU steal of " + percent(steal)));
        shortfall(results, workload, contender)
                .ifPresent(part -> problems.add("only " + percent(part) + " of the offered rate"));
        return problems;
    }

    /** The signs of cold JVMs. A workload without a warm-up, such as a failover, has none. */
    private static List<String> coldness(Results results, String workload, Contender contender) {
        List<String> signs = new ArrayList<>();
        if (results.values(workload, Sample.COLD, contender).stream().anyMatch(cold -> cold > 0)) {
            signs.add("not steady after the warm-up");
        }
        results.median(workload, Sample.JIT, contender)
                .filter(share -> share > Sample.WARM_JIT_PERCENT_MAX)
                .ifPresent(share -> signs.add("JIT share of " + percent(share)));
        return signs;
    }

    /**
     * Whether both products were measured properly. An overloaded product is a result, and no fault
     * of the run: it must not hide that the other one has kept up.
     */
    public boolean isComparable(Results results, String workload) {
        return Stream.of(Contender.REFERENCE, Contender.KQ)
                .filter(product -> keepsUp(results, workload, product))
                .allMatch(product -> problems(results, workload, product).isEmpty());
    }

    /** The valid samples of the comparable workloads. */
    public Results valid(Results results) {
        return results.filter((workload, contender) ->
                isComparable(results, workload)
                        && problems(results, workload, contender).isEmpty());
    }

    /**
     * A line for each contender whose samples of a workload are invalid.
     *
     * @param reference the name of what kq is compared with
     */
    public List<String> explain(Results results, List<String> workloads, String reference) {
        List<String> lines = new ArrayList<>();
        for (String workload : workloads) {
            for (Contender contender : Contender.values()) {
                List<String> problems = problems(results, workload, contender);
                if (!problems.isEmpty()) {
                    String subject = workload + " on " + contender.title(reference);
                    lines.add("Not valid: " + subject + ": " + String.join(", ", problems) + ".");
                }
            }
        }
        return lines;
    }

    private static String percent(double value) {
        return String.format(Locale.ROOT, "%.1f%%", value);
    }
}
