package io.kq.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.compare.report.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExistingClustersTest {

    @Test
    void runsOnlyWhatAClientCanMeasure() {
        List<Workload> possible = ExistingClusters.possible(Workloads.all());

        assertThat(possible)
                .extracting(Workload::name)
                .containsExactly(
                        "produce-default",
                        "produce-large",
                        "produce-100-bytes",
                        "produce-keyed",
                        "produce-zstd",
                        "latency",
                        "consume-backlog",
                        "consume-groups",
                        "commit",
                        "transactions",
                        "queue-1",
                        "queue-16",
                        "queue-latency",
                        "fleet");
        assertThat(Workloads.rows(possible))
                .extracting(Row::figure)
                .containsOnly("rate", "p50", "p99");
    }

    @Test
    void saysWhyItSkipsTheRest() {
        assertThat(ExistingClusters.skipped(Workloads.all()))
                .contains(
                        "Skipped commit, figure cpu: it needs the brokers' CPU time.",
                        "Skipped zones-commit: it needs control of the network between the"
                                + " brokers.")
                .anyMatch(line -> line.startsWith("Skipped failover-leader: it needs control"))
                .anyMatch(line -> line.startsWith("Skipped move: it needs control"));
    }

    @ParameterizedTest
    @CsvSource({
        "--kafka-bootstrap b:1, needs --kq-bootstrap",
        "--kq-bootstrap a:1 --kafka-config file, needs --kafka-bootstrap",
        "--kq-bootstrap a:1 --kq-config missing.properties, Failed to read missing.properties",
        "--kq-bootstrap a:1 --suite volumes, only the usual workloads",
        "--kq-bootstrap a:1 --starved, only the usual workloads",
        "--kq-bootstrap a:1 --set a=b, do not apply"
    })
    void refusesWhatItCannotDo(String arguments, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Options(List.of(arguments.split(" "))))
                .withMessageContaining(message);
    }

    @Test
    void propertiesAreOnlyForKafkasClient(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("client"), "ssl.key.password=secret");
        Options options =
                new Options(List.of("--kq-bootstrap", "a:1", "--kq-config", file.toString()));
        ExistingClusters clusters = options.existing().orElseThrow();

        assertThat(clusters.kq().properties()).containsEntry("ssl.key.password", "secret");
        assertThat(clusters.toString()).doesNotContain("secret");
        assertThat(options.contenders(SustainedSuites.throughput().workloads().get(0)))
                .containsExactly(Contender.KQ);
    }
}
