package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Durations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HoldFindingsTest {

    @Test
    void warnsOnceTheReplicasOfHeldRecordsTakeMoreThanIsLeft() {
        HandMadeMetadata metadata = new HandMadeMetadata();
        TopicIdPartition id = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        metadata.lead("jobs", 0, 1, List.of(1, 2, 3));
        TopicPartition name = new TopicPartition("jobs", 0);
        List<HoldStatus> holds =
                List.of(
                        new HoldStatus(
                                id,
                                name,
                                new Hold(Hold.Kind.SHARE_GROUP, "workers", 0),
                                false,
                                100),
                        new HoldStatus(id, name, new Hold(Hold.Kind.MIRROR, "east", 5), false, 60));

        assertThat(HoldFindings.of(1, holds, metadata.image(), leaving(300))).isEmpty();
        assertThat(HoldFindings.of(1, holds, metadata.image(), leaving(299)))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.kind().code()).isEqualTo("holds_endanger_disk");
                    assertThat(finding.impact()).contains("share_group");
                });
        assertThat(HoldFindings.of(1, List.of(), metadata.image(), leaving(0))).isEmpty();
    }

    private static List<DirectoryReport> leaving(long bytes) {
        return List.of(
                new DirectoryReport(
                        Path.of("data"),
                        DiskHealth.WRITABLE,
                        "",
                        1,
                        0,
                        1,
                        0,
                        50,
                        50 + bytes,
                        10_000,
                        Durations.Counts.NONE,
                        true,
                        Optional.empty()));
    }
}
