package io.kq.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.admin.HoldDescription;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TopicHoldsTest {

    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @Test
    void eachHolderAddsItsFieldsToThePartitionsLine() {
        TopicHolds holds =
                new TopicHolds(
                        Map.of(
                                0,
                                List.of(
                                        new HoldDescription(
                                                JOBS,
                                                "share_group",
                                                "a\nb",
                                                OptionalLong.of(7),
                                                false,
                                                4096,
                                                "kq groups",
                                                "Jobs go."),
                                        new HoldDescription(
                                                JOBS,
                                                "replica",
                                                "2",
                                                OptionalLong.empty(),
                                                true,
                                                0,
                                                "",
                                                ""))));

        assertThat(holds.fields(0))
                .isEqualTo(
                        "\tRetentionHeldBy: share_group a?b\tHeldOffset: 7\tHeldBytes: 4096"
                                + "\tRelease: kq groups\tConsequence: Jobs go."
                                + "\tCompactionHeldBy: replica 2");
        assertThat(holds.fields(1)).isEmpty();
    }
}
