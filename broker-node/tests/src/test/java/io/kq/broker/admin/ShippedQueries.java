package io.kq.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks that the alerts, their test inputs, the dashboard and the KEDA example use real labels.
 */
public final class ShippedQueries {

    private static final Path FILES = Path.of("../..", "deploy", "monitoring");
    private static final Set<String> ADDED_BY_PROMETHEUS = Set.of("job", "instance", "pod");
    private static final Pattern SELECTOR =
            Pattern.compile("\\b((?:kq|jvm|process|system)_\\w+)(\\{[^}]*})?");
    private static final String MATCHER = "(\\w+)(?:=~?|![=~])\\\\?\"";

    private final Map<String, Set<String>> labels = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * Series that the node lacks, such as those of failures, come from its meters on sample data.
     */
    private ShippedQueries(String scrape) {
        for (String text :
                List.of(
                        scrape,
                        new NodeMetrics(new SampleNode(SampleNode.ID).asController().sources(), 10)
                                .text())) {
            for (String series : ExpositionText.parse(text).samples().keySet()) {
                labels.putIfAbsent(
                        series.replaceFirst("\\{.*", ""), new HashSet<>(all(MATCHER, series)));
            }
        }
    }

    /** {@code scrape} is a running node's response to {@code /metrics}. */
    public static List<String> problems(String scrape) throws IOException {
        ShippedQueries queries = new ShippedQueries(scrape);
        queries.check("kq-alerts.yml", "(?s)- alert: (.*?)runbook:");
        queries.check("kq-alerts-test.yml", "- series: (.*)");
        queries.check("kq-dashboard.json", "(\"expr\":.*?\"legendFormat\": \"[^\"]*\")");
        queries.check("keda-scaledobject.yaml", " query: (.*)");
        return queries.problems;
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
    }

    private void check(String file, String queryPattern) throws IOException {
        List<String> queries = all(queryPattern, Files.readString(FILES.resolve(file)));
        assertThat(queries).as(file).isNotEmpty();
        queries.forEach(this::checkQuery);
    }

    private void checkQuery(String query) {
        Set<String> available = new HashSet<>();
        for (var selector : SELECTOR.matcher(query).results().toList()) {
            Set<String> own = labels.getOrDefault(selector.group(1), Set.of());
            require(all(MATCHER, selector.group()), own, selector.group());
            available.addAll(own);
        }
        for (String grouping : all("\\b(?:by|on|without|ignoring) ?\\(([^)]*)\\)", query)) {
            require(all("(\\w+)", grouping), available, query);
        }
        require(all("\\{\\{ ?(?:\\$labels\\.)?(\\w+) ?}}", query), available, query);
    }

    private void require(List<String> used, Set<String> available, String where) {
        used.stream()
                .filter(label -> !available.contains(label) && !ADDED_BY_PROMETHEUS.contains(label))
                .forEach(label -> problems.add("No label '" + label + "' for " + where));
    }
}
