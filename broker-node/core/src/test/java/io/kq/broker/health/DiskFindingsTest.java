package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.runtime.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiskFindingsTest {

    @Test
    void warnsOnlyOfTheDirectoryWhoseSyncIsOverdue() {
        List<DirectoryReport> directories =
                List.of(
                        directory("fast", Optional.empty()),
                        directory("slow", Optional.of(Duration.ofSeconds(48))));

        assertThat(DiskFindings.ofOverdueSyncs(2, directories))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.kind().code()).isEqualTo("directory_slow");
                    assertThat(finding.problem()).contains("slow of node 2", "48 s");
                });
    }

    private static DirectoryReport directory(String name, Optional<Duration> overdueSync) {
        return new DirectoryReport(
                Path.of(name),
                DiskHealth.WRITABLE,
                "",
                1,
                0,
                1,
                0,
                0,
                -1,
                -1,
                Durations.Counts.NONE,
                true,
                overdueSync);
    }
}
