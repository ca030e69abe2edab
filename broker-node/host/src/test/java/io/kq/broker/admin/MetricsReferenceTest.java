package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.admin.ExpositionText.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** docs/reference/metrics.md says what the node serves. */
class MetricsReferenceTest {

    private static final String BEFORE =
            """
            # Metrics

            Generated from the code; a test keeps this page current. Each node serves these metrics in Prometheus text format at
            `http://<admin.listener>/metrics`, with Micrometer's JVM and process metrics (`jvm_*`, `process_*`, `system_*`). For
            alerts and runbooks, see [health](health.md). Also read [how to interpret the metrics](metrics-notes.md).

            | name | type | description |
            |---|---|---|
            """;

    private static final String KAFKA_NAMES =
            """

            ## Kafka's names

            With `metrics.kafka.names.enable=true`, for [existing dashboards](metrics-notes.md#dashboards-and-alerts-for-kafka).

            | name | type | description |
            |---|---|---|
            """;

    private static String reference() {
        SampleNode node = new SampleNode(SampleNode.ID).asController();
        Collection<Family> families =
                ExpositionText.parse(new NodeMetrics(node.sources(), 1, true).text())
                        .families()
                        .values();
        return BEFORE + rows(families, "kq_") + KAFKA_NAMES + rows(families, "kafka_");
    }

    private static String rows(Collection<Family> families, String prefix) {
        return families.stream()
                .filter(family -> family.name().startsWith(prefix))
                .map(one -> "| `%s` | %s | %s |%n".formatted(one.name(), one.kind(), one.help()))
                .collect(Collectors.joining());
    }

    @Test
    void referenceIsWhatTheNodeServes() throws IOException {
        Path page = Path.of("../..", "docs", "reference", "metrics.md");
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(page, reference(), UTF_8);
        }
        assertThat(Files.readString(page, UTF_8))
                .as("run this test with -Dkq.write.reference=true to write it anew")
                .isEqualTo(reference());
    }
}
