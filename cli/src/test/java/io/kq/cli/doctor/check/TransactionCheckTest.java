package io.kq.cli.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionListing;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TransactionCheckTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Map<TopicPartition, TransactionFacts.Blocked> BLOCKED =
            Map.of(PARTITION, new TransactionFacts.Blocked(50, 100));

    private static Instant ago(Duration time) {
        return Instant.ofEpochMilli(SampleFacts.NOW_MILLIS).minus(time);
    }

    private static SampleFacts open(String id, TransactionListing.State state, Duration age) {
        TransactionListing listing =
                new TransactionListing(
                        id, state, 7, 3, Duration.ofMinutes(15), Optional.of(ago(age)), 0);
        return new SampleFacts()
                .transactions(
                        new TransactionFacts(
                                List.of(
                                        new TransactionDescription(
                                                listing, List.of(PARTITION), List.of())),
                                List.of(),
                                BLOCKED));
    }

    private static GroupFacts groupAt(long offset) {
        GroupDescription.Offset committed =
                new GroupDescription.Offset(
                        offset, OptionalInt.empty(), "", ago(Duration.ofMinutes(12)));
        GroupDescription group =
                new GroupDescription(
                        new GroupListing("billing", "consumer", "Empty", 0, 0),
                        1,
                        "",
                        "uniform",
                        List.of(),
                        new TreeMap<>(Map.of(PARTITION, committed)));
        return new GroupFacts(List.of(group), 0, Map.of(PARTITION, new GroupFacts.Log(0, 100, -1)));
    }

    @Test
    void aTransactionOfHalfAMinuteIsOnlyANote() {
        Finding finding =
                open("it's mine", TransactionListing.State.ONGOING, Duration.ofSeconds(30)).only();

        assertThat(finding.severity()).isEqualTo(Severity.NOTE);
        assertThat(finding.next())
                .endsWith("kq transactions abort --transactional-id 'it'\\''s mine'");
    }

    @Test
    void theTransactionIsBlamedForTheGroupThatWaitsForIt() {
        SampleFacts facts =
                open("copier", TransactionListing.State.ONGOING, Duration.ofMinutes(12));

        assertThat(facts.groups(groupAt(50)).problems())
                .containsExactly(
                        "WARNING Transaction 'copier' has been open for 12 min, and blocks"
                                + " read_committed consumers of orders-0 (group billing).");
        assertThat(facts.groups(groupAt(10)).problems())
                .as("a group that has stopped earlier")
                .hasSize(2)
                .first()
                .asString()
                .endsWith("consumers of orders-0.");
    }

    @Test
    void aDecidedTransactionWaitsForItsPartitions() {
        Finding finding =
                open("copier", TransactionListing.State.PREPARE_COMMIT, Duration.ofHours(1)).only();

        assertThat(finding.severity()).isEqualTo(Severity.WARNING);
        assertThat(finding.next())
                .startsWith("kq cluster health")
                .noneMatch(step -> step.contains("abort"));
    }
}
