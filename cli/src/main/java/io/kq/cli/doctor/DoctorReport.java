package io.kq.cli.doctor;

import io.kq.cli.doctor.check.Checks;
import io.kq.cli.doctor.check.ClusterState;
import io.kq.cli.doctor.check.Finding;
import io.kq.cli.doctor.check.Severity;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.survey.SurveyLimits;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ClusterDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What the checks came to, for people and for programs. */
record DoctorReport(Facts facts, List<Checks.Result> results, SurveyLimits limits) {

    private static final String COMMAND = "kq ";

    /** Has a heading for each code of the health model. */
    private static final String HEALTH_PAGE = "docs/reference/health.md";

    /** Behind an indent of two. */
    private static final int COLUMNS = 78;

    /** Findings that the text explains, the worst first. */
    private static final int FINDINGS_MAX = 30;

    /** The request timeout that is suggested after a timeout. */
    private static final long LONGER_SECONDS = 60;

    /** What could not be looked at is not well either. */
    private ClusterState state() {
        List<Finding> found = Checks.found(results);
        ClusterState worst = found.isEmpty() ? ClusterState.HEALTHY : ClusterState.of(found.get(0));
        boolean allKnown = results.stream().allMatch(result -> result.findings().isKnown());
        return worst == ClusterState.HEALTHY && !allKnown ? ClusterState.DEGRADED : worst;
    }

    /** Whether time ran out and nothing else is wrong: then the cluster's state is unknown. */
    private boolean timedOut() {
        return facts.nobodyAnswersInTime()
                || (results.stream().anyMatch(result -> result.findings().timedOut())
                        && Checks.found(results).stream()
                                .allMatch(finding -> finding.severity() == Severity.NOTE));
    }

    int exitCode() {
        if (facts.nobodyAnswers()) {
            return ExitCode.UNREACHABLE;
        }
        return state() == ClusterState.HEALTHY ? ExitCode.OK : ExitCode.UNHEALTHY;
    }

    void print(Session session) {
        Terminal terminal = session.terminal();
        String verdict = timedOut() ? "TIMED OUT" : state().name();
        terminal.println(state().colored(verdict, session.color()) + "  " + what());
        List<Finding> found = Checks.found(results);
        int shown =
                limits.equals(SurveyLimits.NONE)
                        ? found.size()
                        : Math.min(found.size(), FINDINGS_MAX);
        for (Finding finding : found.subList(0, shown)) {
            terminal.println("");
            String severity = finding.severity().name();
            String problem = fitted(terminal, severity + ": " + finding.problem());
            terminal.println(
                    ClusterState.of(finding).colored(severity, session.color())
                            + problem.substring(severity.length()));
            terminal.println("  " + fitted(terminal, finding.meaning()));
            finding.next().forEach(step -> terminal.println("  next: " + addressed(session, step)));
            if (!finding.code().isEmpty()) {
                terminal.println("  see: " + HEALTH_PAGE + "#" + finding.code());
            }
        }
        terminal.println("");
        if (shown < found.size()) {
            terminal.println(
                    "not shown: "
                            + (found.size() - shown)
                            + " more finding(s); --full or -o json lists all");
        }
        printFine(terminal);
        printUnknown(terminal);
        samples().forEach(sample -> terminal.println("sampled: " + sample + "; --full checks all"));
        if (timedOut()) {
            long seconds =
                    Math.max(
                            LONGER_SECONDS,
                            2 * session.settings().client().requestTimeout().toSeconds());
            terminal.println(
                    "  next: "
                            + addressed(session, "kq doctor --request-timeout " + seconds + "s"));
        }
    }

    /** The checks that looked at only a part of the cluster. */
    private List<String> samples() {
        List<String> samples = new ArrayList<>();
        if (facts.nodes().size() > limits.addressesMax()) {
            samples.add(
                    "addresses and clocks of "
                            + limits.addressesMax()
                            + " of "
                            + facts.nodes().size()
                            + " nodes");
        }
        int listed = listedPartitionCount();
        if (listed >= limits.partitionsMax()) {
            samples.add("leaders and transactions of the first " + listed + " partitions");
        }
        return samples;
    }

    private int listedPartitionCount() {
        return facts.topics().value().orElse(List.of()).stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
    }

    /** A person gets lines that end between words, a program each sentence on one. */
    private static String fitted(Terminal terminal, String text) {
        if (!terminal.tty().out()) {
            return text;
        }
        StringBuilder lines = new StringBuilder();
        int column = 0;
        for (String word : text.split(" ", -1)) {
            if (column > 0 && column + 1 + word.length() > COLUMNS) {
                lines.append("\n  ");
                column = 0;
            } else if (column > 0) {
                lines.append(' ');
                column++;
            }
            lines.append(word);
            column += word.length();
        }
        return lines.toString();
    }

    /** What was looked at, in a few numbers. */
    private String what() {
        if (facts.cluster().value().isEmpty()) {
            return timedOut() ? "the cluster did not answer in time" : "no cluster found";
        }
        ClusterDescription cluster = facts.cluster().value().get();
        int listed = listedPartitionCount();
        int partitions =
                listed < limits.partitionsMax() && facts.topics().isKnown()
                        ? listed
                        : facts.health()
                                .value()
                                .map(report -> report.summary().partitionCount())
                                .orElse(listed);
        return "cluster "
                + cluster.clusterId()
                + ": "
                + cluster.brokers().size()
                + " node(s), "
                + cluster.topicCount()
                + " topic(s), "
                + partitions
                + " partition(s)";
    }

    private void printFine(Terminal terminal) {
        String names =
                results.stream()
                        .filter(result -> result.findings().isKnown() && result.found().isEmpty())
                        .map(DoctorReport::name)
                        .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            terminal.println(fitted(terminal, "nothing found: " + names));
        }
    }

    /** What is not known for the same reason, in one line. */
    private void printUnknown(Terminal terminal) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (Checks.Result result : results) {
            if (!result.findings().isKnown()) {
                byReason.computeIfAbsent(result.findings().problem(), why -> new ArrayList<>())
                        .add(name(result));
            }
        }
        byReason.forEach((why, names) ->
                terminal.println("not known: " + String.join(", ", names) + " (" + why + ")"));
    }

    private static String name(Checks.Result result) {
        return result.check().name().toLowerCase(Locale.ROOT);
    }

    /** A command that asks the same cluster as this one did. */
    private static String addressed(Session session, String step) {
        if (!step.startsWith(COMMAND) || step.startsWith("kq server")) {
            return step;
        }
        StringBuilder command = new StringBuilder(COMMAND);
        session.profile().ifPresent(name -> command.append("--profile " + name + " "));
        if (session.settings().origin().equals("--bootstrap-server") && !step.contains(" -b ")) {
            command.append(
                    "-b " + String.join(",", session.settings().client().bootstrapServers()) + " ");
        }
        return command + step.substring(COMMAND.length());
    }

    String json() {
        JsonText json = new JsonText();
        json.beginObject();
        json.name("healthy").value(exitCode() == ExitCode.OK);
        json.name("state").value(state().name());
        if (timedOut()) {
            json.name("timedOut").value(true);
        }
        json.name("clusterId")
                .value(facts.cluster().value().map(ClusterDescription::clusterId).orElse(null));
        json.name("checks").array(results, result -> write(json, result));
        if (!samples().isEmpty()) {
            json.name("sampled").array(samples(), json::value);
        }
        return json.endObject().toString();
    }

    private static void write(JsonText json, Checks.Result result) {
        json.beginObject();
        json.name("name").value(name(result));
        json.name("known").value(result.findings().isKnown());
        json.name("problem").value(result.findings().problem());
        json.name("findings")
                .array(
                        result.found(),
                        finding -> {
                            json.beginObject();
                            json.name("code").value(finding.code());
                            json.name("severity").value(finding.severity().name());
                            json.name("problem").value(finding.problem());
                            json.name("meaning").value(finding.meaning());
                            json.name("next").array(finding.next(), json::value);
                            json.endObject();
                        });
        json.endObject();
    }
}
