package io.kq.benchmark.compare.report;

import static io.kq.benchmark.compare.report.Contender.KQ;
import static io.kq.benchmark.compare.report.Contender.KQ_CLIENT;
import static io.kq.benchmark.compare.report.Contender.REFERENCE;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Markdown tables of results. */
public final class Tables {

    private static final String ABSENT = "-";
    private static final String LEFT = "---";
    private static final String RIGHT = "--:";

    private record Column(String heading, String alignment, Function<Outcome, String> cell) {}

    private Tables() {}

    /**
     * All rows that have samples, followed by the conditions of their runs.
     *
     * @param reference the name of what kq is compared with
     */
    public static String full(List<Row> rows, Results results, String reference) {
        List<Outcome> outcomes = results.outcomes(rows);
        List<Column> columns = new ArrayList<>();
        columns.add(new Column("Workload", LEFT, outcome -> outcome.row().title()));
        columns.add(samples(reference, REFERENCE));
        columns.add(samples("kq", KQ));
        columns.add(new Column("Ratio", RIGHT, Tables::ratio));
        columns.add(new Column("Ahead", LEFT, outcome -> ahead(outcome, reference)));
        if (outcomes.stream().anyMatch(outcome -> outcome.of(KQ_CLIENT).isPresent())) {
            columns.add(samples("kq, own client", KQ_CLIENT));
        }
        columns.add(
                new Column(
                        "JIT (%): " + reference + ", kq",
                        RIGHT,
                        outcome ->
                                percent(outcome.jit(REFERENCE)) + ", " + percent(outcome.jit(KQ))));
        return table(columns, outcomes) + "\n\n" + runs(results);
    }

    /** The same for workloads in which kq runs alone. */
    public static String alone(List<Row> rows, Results results) {
        List<Column> columns =
                List.of(
                        new Column("Workload", LEFT, outcome -> outcome.row().title()),
                        samples("kq", KQ),
                        new Column("JIT (%)", RIGHT, outcome -> percent(outcome.jit(KQ))));
        return table(columns, results.outcomes(rows)) + "\n\n" + runs(results);
    }

    private static Column samples(String heading, Contender contender) {
        return new Column(
                heading,
                RIGHT,
                outcome -> outcome.of(contender).map(Summary::withRange).orElse(ABSENT));
    }

    private static String table(List<Column> columns, List<Outcome> outcomes) {
        List<String> lines = new ArrayList<>();
        lines.add(line(columns.stream().map(Column::heading).toArray(String[]::new)));
        lines.add(columns.stream().map(Column::alignment).collect(joining("|", "|", "|")));
        for (Outcome outcome : outcomes) {
            lines.add(
                    line(
                            columns.stream()
                                    .map(column -> column.cell().apply(outcome))
                                    .toArray(String[]::new)));
        }
        return String.join("\n", lines);
    }

    /** The medians of the README's rows, and of every row in which kq is behind. */
    static String headline(List<Row> rows, Results results) {
        List<String> lines = new ArrayList<>();
        lines.add(line("Workload", "Kafka", "kq", "Ratio", "Ahead"));
        lines.add("|---|--:|--:|--:|---|");
        Set<String> conditions = new LinkedHashSet<>();
        for (Outcome outcome : results.outcomes(rows)) {
            if (isInReadme(outcome)) {
                conditions.add(versions(results.conditions(outcome.row().workload())));
                lines.add(
                        line(
                                outcome.row().title(),
                                median(outcome.of(REFERENCE)),
                                median(outcome.of(KQ)),
                                ratio(outcome),
                                ahead(outcome, "Kafka")));
            }
        }
        String footer = String.join(" ", conditions) + caveats(rows, results);
        return String.join("\n", lines) + "\n\n" + footer + "\n";
    }

    /** Drops the machine and the options, which follow a colon. */
    private static String versions(String conditions) {
        return conditions.replaceFirst(": .*", ".");
    }

    private static boolean isInReadme(Outcome outcome) {
        return outcome.row().inReadme() || outcome.isBehind();
    }

    private static String caveats(List<Row> rows, Results results) {
        List<Outcome> outcomes = results.outcomes(rows);
        long missing =
                rows.size() - outcomes.stream().filter(one -> one.ratio(KQ).isPresent()).count();
        String whole = " The whole comparison has " + rows.size() + " rows";
        return missing == 0 ? "" : whole + ", " + missing + " without valid samples.";
    }

    private static String runs(Results results) {
        StringBuilder text = new StringBuilder();
        var runs = results.runs();
        runs.forEach((conditions, workloads) -> {
            if (runs.size() > 1) {
                text.append("- `").append(String.join("`, `", workloads)).append("`: ");
            }
            double steal = results.highestSteal(workloads);
            text.append(conditions)
                    .append(String.format(Locale.ROOT, " CPU steal: at most %.1f%%.", steal))
                    .append('\n');
        });
        return text.toString();
    }

    private static String ahead(Outcome outcome, String reference) {
        if (outcome.ratio(KQ).isEmpty()) {
            return ABSENT;
        }
        if (outcome.isEqual()) {
            return "equal";
        }
        return outcome.isBehind() ? "**" + reference + "**" : "kq";
    }

    private static String ratio(Outcome outcome) {
        return outcome.ratio(KQ).map(ratio -> Summary.format(ratio) + "x").orElse(ABSENT);
    }

    private static String median(Optional<Summary> summary) {
        return summary.map(one -> Summary.format(one.median())).orElse(ABSENT);
    }

    private static String percent(Optional<Summary> summary) {
        return summary.map(one -> Long.toString(Math.round(one.median()))).orElse(ABSENT);
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
