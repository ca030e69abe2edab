package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.tiering.TierStatus;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteReportTest {

    private final MetadataImage image =
            new SampleCluster().topic("events", 0, SampleCluster.ALL).image();

    @Test
    void theFullestDirectoryLastsUntilAllReplicasHaveFilledIt() {
        List<DirectoryReport> directories =
                List.of(directory(90_000), directory(31_000), directory(-1));

        // 100 bytes per second, on three replicas, into 30,000 bytes above the reserve.
        assertThat(RemoteReport.diskSeconds(lagOfTenSeconds(1000), image, directories))
                .isEqualTo(100);
    }

    @Test
    void thereIsNoEstimateWithoutLagOrWithoutTheFreeSpace() {
        assertThat(RemoteReport.diskSeconds(lagOfTenSeconds(0), image, List.of(directory(31_000))))
                .isEqualTo(-1);
        assertThat(RemoteReport.diskSeconds(lagOfTenSeconds(1000), image, List.of(directory(-1))))
                .isEqualTo(-1);
    }

    private List<TierStatus> lagOfTenSeconds(long bytes) {
        TopicIdPartition id = new TopicIdPartition(image.topic("events").orElseThrow().id(), 0);
        TopicPartition name = new TopicPartition("events", 0);
        return List.of(
                new TierStatus(
                        id, name, bytes, 0, 1, bytes, Duration.ofSeconds(10), Optional.empty()));
    }

    private static DirectoryReport directory(long freeBytes) {
        return new DirectoryReport(
                Path.of("data"),
                DiskHealth.WRITABLE,
                "",
                1,
                0,
                1,
                0,
                1000,
                freeBytes,
                100_000,
                new Durations().counts(),
                true,
                Optional.empty());
    }
}
