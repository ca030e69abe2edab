package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import io.kq.broker.health.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What {@code deploy/monitoring} watches exists, and what it says is explained. */
class MonitoringFilesTest {

    private static final Path FILES = Path.of("../..", "deploy", "monitoring");
    private static final Path DOCS = Path.of("../..", "docs");

    private static final Pattern METRIC =
            Pattern.compile("\\b(?:kq|jvm|process|system)_[a-z0-9_]+\\b");

    /** Micrometer makes it at the first collection. */
    private static final String GC_PAUSE = "jvm_gc_pause_seconds";

    private static String read(Path file) throws IOException {
        return Files.readString(file, UTF_8);
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    /** kq's as the reference has them, so that the files hold it too; others as they are served. */
    private static Set<String> known() throws IOException {
        Set<String> known =
                new HashSet<>(all(METRIC, read(DOCS.resolve("reference").resolve("metrics.md"))));
        NodeMetrics metrics = new NodeMetrics(new SampleNode(SampleNode.ID).sources(), 1);
        ExpositionText.parse(metrics.text()).families().keySet().stream()
                .filter(name -> !name.startsWith("kq_"))
                .forEach(known::add);
        known.add(GC_PAUSE);
        return known;
    }

    @Test
    void rulesAndPanelsNameOnlyMetricsThatThereAre() throws IOException {
        Set<String> known = known();
        for (String name : List.of("kq-alerts.yml", "kq-alerts-test.yml", "kq-dashboard.json")) {
            List<String> named = all(METRIC, read(FILES.resolve(name)));
            assertThat(named).as(name).isNotEmpty();
            assertThat(named)
                    .as(name)
                    .allMatch(metric ->
                            known.contains(metric)
                                    || known.contains(
                                            metric.replaceFirst("_(bucket|sum|count)$", "")));
        }
    }

    /** Prometheus' operator wants the rules in an object of Kubernetes. */
    private static String forOperator() throws IOException {
        String rules = read(FILES.resolve("kq-alerts.yml"));
        return """
        # Made of deploy/monitoring/kq-alerts.yml by MonitoringFilesTest: change that, and run this with
        # -Dkq.write.reference=true.
        apiVersion: monitoring.coreos.com/v1
        kind: PrometheusRule
        metadata:
          name: kq
        spec:
        """
                + rules.substring(rules.indexOf("groups:")).indent(2).replaceAll("(?m)^ +$", "");
    }

    @Test
    void theOperatorsRulesAreTheSame() throws IOException {
        Path copy = Path.of("../..", "deploy", "k8s", "monitoring", "prometheusrule.yaml");
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(copy, forOperator(), UTF_8);
        }
        assertThat(read(copy))
                .as("run this test with -Dkq.write.reference=true to write it anew")
                .isEqualTo(forOperator());
    }

    /** A chart can read only the files in its own directory. */
    @Test
    void theChartsCopiesAreTheSame() throws IOException {
        for (String name : List.of("kq-alerts.yml", "kq-dashboard.json")) {
            Path copy = Path.of("../..", "deploy", "helm", "kq", "files", name);
            if (Boolean.getBoolean("kq.write.reference")) {
                Files.writeString(copy, read(FILES.resolve(name)), UTF_8);
            }
            assertThat(read(copy))
                    .as("run this test with -Dkq.write.reference=true to update %s", copy)
                    .isEqualTo(read(FILES.resolve(name)));
        }
    }

    @Test
    void rulesSelectOnlyFindingsOfTheHealthModel() throws IOException {
        List<String> selected =
                all(
                        Pattern.compile("(?<=finding=~?\")[^\"]+"),
                        read(FILES.resolve("kq-alerts.yml")));

        assertThat(selected.stream().flatMap(Pattern.compile("\\|")::splitAsStream))
                .contains("shard_no_majority")
                .isSubsetOf(Stream.of(FindingKind.values()).map(FindingKind::code).toList());
    }

    /** KqNodeDown matches a target that is down with what the same instance served before. */
    @Test
    void theServiceMonitorNamesInstancesAfterTheirPods() throws IOException {
        assertThat(read(Path.of("../..", "deploy", "k8s", "monitoring", "servicemonitor.yaml")))
                .containsPattern("\\[__meta_kubernetes_pod_name]\\s+targetLabel: instance");
    }

    @Test
    void theDashboardIsJson() throws IOException {
        Struct.Builder dashboard = Struct.newBuilder();
        JsonFormat.parser().merge(read(FILES.resolve("kq-dashboard.json")), dashboard);
        assertThat(dashboard.getFieldsOrThrow("panels").getListValue().getValuesCount())
                .isPositive();
    }

    @Test
    void eachAlertSaysWhatToDoAndIsTested() throws IOException {
        String rules = read(FILES.resolve("kq-alerts.yml"));
        List<String> alerts = all(Pattern.compile("(?<=- alert: )\\w+"), rules);
        assertThat(alerts).isNotEmpty();
        assertThat(rules.split("\n +runbook: ", -1)).hasSize(alerts.size() + 1);
        assertThat(rules.split("\n +command: \"?kq ", -1)).hasSize(alerts.size() + 1);
        String tests = read(FILES.resolve("kq-alerts-test.yml"));
        assertThat(alerts)
                .allSatisfy(alert -> assertThat(tests).contains("alertname=\"" + alert + "\""));
    }

    /** The text of each entry of the health reference, by its anchor. */
    private static Map<String, String> healthEntries() throws IOException {
        return Pattern.compile("(?ms)^### `(\\w+)`$.*?(?=^#|\\z)")
                .matcher(read(DOCS.resolve("reference/health.md")))
                .results()
                .collect(
                        toMap(
                                entry -> entry.group(1).toLowerCase(Locale.ROOT),
                                MatchResult::group));
    }

    @Test
    void eachAlertPointsToAnEntryThatNamesIt() throws IOException {
        Map<String, String> entries = healthEntries();
        Pattern pointer = Pattern.compile("(?<=docs: \"docs/reference/health\\.md#)\\w+");
        String[] rules = read(FILES.resolve("kq-alerts.yml")).split("- alert: ", -1);
        List<String> alerts = new ArrayList<>();
        for (String rule : List.of(rules).subList(1, rules.length)) {
            String alert = rule.substring(0, rule.indexOf('\n'));
            alerts.add(alert);
            List<String> anchors = all(pointer, rule);
            assertThat(anchors).as(alert).hasSize(1);
            assertThat(entries.get(anchors.get(0))).as(alert).contains("`" + alert + "`");
        }
        assertThat(all(Pattern.compile("(?<=`)Kq\\w+(?=`)"), String.join("", entries.values())))
                .containsExactlyInAnyOrderElementsOf(alerts);
    }

    @Test
    void eachFindingHasAnEntryWithItsLevel() throws IOException {
        Map<String, String> entries = healthEntries();
        for (FindingKind kind : FindingKind.values()) {
            assertThat(entries.get(kind.code()))
                    .as(kind.code())
                    .containsIgnoringCase("**" + kind.severity() + ".**");
        }
    }

    /** Clients choose group ids, which may contain shell syntax. */
    @Test
    void noSuggestedCommandContainsALabel() throws IOException {
        List<String> advice =
                all(
                        Pattern.compile("(?m)^ +(?:command|runbook): .*"),
                        read(FILES.resolve("kq-alerts.yml")));

        assertThat(advice).isNotEmpty().noneMatch(line -> line.contains("{{"));
    }
}
