package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** docs/reference/metrics.md says what the node serves. */
class MetricsReferenceTest {

    private static final String BEFORE =
            """
            # Metrics

            Generated from the code; a test keeps this page current. Each node serves these metrics in Prometheus text format at
            `http://<admin.listener>/metrics`, with Micrometer's JVM and process metrics (`jvm_*`, `process_*`, `system_*`). For
            alerts and runbooks, see [monitoring](../monitoring.md).

            | name | type | description |
            |---|---|---|
            """;

    private static String reference() {
        NodeMetrics metrics = new NodeMetrics(new SampleNode(SampleNode.ID).sources(), 1);
        StringBuilder text = new StringBuilder(BEFORE);
        ExpositionText.parse(metrics.text()).families().values().stream()
                .filter(family -> family.name().startsWith("kq_"))
                .forEach(
                        family ->
                                text.append(
                                        "| `%s` | %s | %s |%n"
                                                .formatted(
                                                        family.name(),
                                                        family.kind(),
                                                        family.help())));
        return text.toString();
    }

    @Test
    void referenceIsWhatTheNodeServes() throws IOException {
        Path page = Path.of("..", "docs", "reference", "metrics.md");
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(page, reference(), UTF_8);
        }
        assertThat(Files.readString(page, UTF_8))
                .as("run this test with -Dkq.write.reference=true to write it anew")
                .isEqualTo(reference());
    }
}
