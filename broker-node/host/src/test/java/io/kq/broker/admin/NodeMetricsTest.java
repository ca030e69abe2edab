package io.kq.broker.admin;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.admin.ExpositionText.Family;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.shard.ShardRecord;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {

    private final SampleNode node = new SampleNode(SampleNode.ID);
    private final NodeMetrics metrics = new NodeMetrics(node.sources(), 10);

    private Map<String, Double> samples() {
        return ExpositionText.parse(metrics.text()).samples();
    }

    @Test
    void namesFollowTheConventions() {
        for (Family family : ExpositionText.parse(metrics.text()).families().values()) {
            if (family.name().startsWith("kq_")) {
                assertThat(family.help()).as(family.name()).isNotBlank();
                assertThat(family.name().endsWith("_total"))
                        .as("%s is a %s", family.name(), family.kind())
                        .isEqualTo(family.kind().equals("counter"));
            }
        }
    }

    @Test
    void everyFindingOfTheHealthModelHasASeries() {
        String findings = "kq_health_findings{finding=\"%s\",level=\"%s\"}";
        assertThat(samples())
                .containsEntry(findings.formatted("codec_unavailable", "critical"), 1.0)
                .containsEntry(findings.formatted("logs_opening", "warning"), 1.0)
                .containsEntry(findings.formatted("shard_no_leader", "critical"), 0.0);
    }

    @Test
    void eachStoreOfTheNodeHasItsUseAndLimit() {
        assertThat(samples())
                .containsEntry("kq_store_used{store=\"offsets\",unit=\"bytes\"}", 800.0)
                .containsEntry("kq_store_limit{store=\"offsets\",unit=\"bytes\"}", 1000.0)
                .containsEntry(
                        "kq_health_findings{finding=\"store_nearly_full\",level=\"note\"}", 1.0)
                .doesNotContainKey("kq_store_limit{store=\"acls\",unit=\"entries\"}");
    }

    @Test
    void bucketsOfDurationsAddUp() {
        assertThat(samples())
                .containsEntry("kq_produce_ack_duration_seconds_bucket{le=\"0.0025\"}", 0.0)
                .containsEntry("kq_produce_ack_duration_seconds_bucket{le=\"0.005\"}", 1.0)
                .containsEntry("kq_produce_ack_duration_seconds_bucket{le=\"+Inf\"}", 1.0)
                .containsEntry("kq_produce_ack_duration_seconds_count", 1.0)
                .containsEntry("kq_produce_ack_duration_seconds_sum", 0.003);
    }

    @Test
    void callsAreToldByPortMethodAndReason() {
        String getTopic = "method=\"kq.v1.TopicService/GetTopic\",port=\"client\"";
        String produce = "{method=\"kq.v1.LogService/Produce\",port=\"client\"}";
        assertThat(samples())
                .containsEntry(
                        "kq_request_failures_total{" + getTopic + ",reason=\"TOPIC_NOT_FOUND\"}",
                        1.0)
                .containsEntry("kq_request_duration_seconds_count{" + getTopic + "}", 1.0)
                .containsEntry("kq_request_streams_total" + produce, 1.0)
                .containsEntry("kq_request_open_streams" + produce, 1.0)
                .doesNotContainKey("kq_request_duration_seconds_count" + produce);
    }

    @Test
    void eachDirectoryTellsWhatIsKnownOfIt() {
        assertThat(samples())
                .containsEntry("kq_log_directory_writable{directory=\"a\"}", 1.0)
                .containsEntry("kq_log_directory_writable{directory=\"b\"}", 0.0)
                .containsEntry("kq_log_directory_free_bytes{directory=\"a\"}", 1500.0)
                .doesNotContainKey("kq_log_directory_free_bytes{directory=\"b\"}")
                .containsEntry("kq_log_fsync_duration_seconds_count{directory=\"a\"}", 1.0)
                .containsEntry("kq_log_topic_bytes{topic=\"t\"}", 1000.0);
    }

    @Test
    void aGroupLagsByWhatItHasNotCommitted() {
        assertThat(samples())
                .containsEntry("kq_group_lag_records{group=\"g\",topic=\"t\"}", 7.0)
                .containsEntry("kq_group_lag_seconds{group=\"g\",topic=\"t\"}", 90.0)
                .containsEntry("kq_group_coordinated{state=\"empty\"}", 1.0)
                .containsEntry("kq_group_commits_total", 7.0);
    }

    @Test
    void groupResetToEarliestLagsByTheWholeLogAndOneWithoutAPositionNotAtAll() {
        String lag = "kq_group_lag_records{group=\"g\",topic=\"t\"}";
        SampleNode reset = new SampleNode(SampleNode.ID).committing(-2);
        SampleNode cleared = new SampleNode(SampleNode.ID).committing(-1);

        assertThat(ExpositionText.parse(new NodeMetrics(reset.sources(), 10).text()).samples())
                .containsEntry(lag, 8.0);
        assertThat(ExpositionText.parse(new NodeMetrics(cleared.sources(), 10).text()).samples())
                .doesNotContainKey(lag);
    }

    @Test
    void holdsShowTheirBytesAndOffset() {
        String labels = "{holder=\"g\",kind=\"share_group\",topic=\"t\"}";

        assertThat(samples())
                .containsEntry("kq_hold_bytes" + labels, 700.0)
                .containsEntry("kq_hold_offset" + labels, 3.0);
    }

    @Test
    void deletedRecordsAreNoLag() {
        SampleNode belowTheLogStart = new SampleNode(SampleNode.ID).committing(0);

        assertThat(
                        ExpositionText.parse(new NodeMetrics(belowTheLogStart.sources(), 10).text())
                                .samples())
                .containsEntry("kq_group_lag_records{group=\"g\",topic=\"t\"}", 8.0);
    }

    @Test
    void classicGroupHasLagAndCountsAsReconcilingWhileItRebalances() {
        ClassicGroup.Status rebalancing =
                new ClassicGroup.Status(
                        ClassicGroup.State.PREPARING_REBALANCE, 1, "consumer", "", "", "");
        ClassicMember member = new ClassicMember("m", "", "", "", new Timeouts(1, 1), List.of());
        SampleNode voter =
                new SampleNode(SampleNode.ID)
                        .with(new ShardRecord.ClassicGroupChanged("g", rebalancing, 0))
                        .with(new ShardRecord.ClassicMemberChanged("g", member));
        assertThat(ExpositionText.parse(new NodeMetrics(voter.sources(), 10).text()).samples())
                .containsEntry("kq_group_lag_records{group=\"g\",topic=\"t\"}", 7.0)
                .containsEntry("kq_group_coordinated{state=\"reconciling\"}", 1.0)
                .containsEntry("kq_group_members", 1.0);
    }

    /** Nodes without a vote do not know how far groups are: the group's coordinator tells. */
    @Test
    void lagInPartitionsThatNoVoterLeadsIsCountedToo() {
        SampleNode voter = new SampleNode(SampleNode.ID, 5);
        assertThat(ExpositionText.parse(new NodeMetrics(voter.sources(), 10).text()).samples())
                .containsEntry("kq_group_lag_records{group=\"g\",topic=\"t\"}", 7.0 + 500.0)
                .containsEntry("kq_group_lag_seconds{group=\"g\",topic=\"t\"}", 90.0);
    }

    @Test
    void anOpenTransactionShowsAsLagOfTheLastStableOffset() {
        assertThat(samples())
                .containsEntry("kq_log_stable_offset_lag_max_records", 4.0)
                .containsEntry(
                        "kq_log_stable_offset_lag_records{partition=\"0\",topic=\"t\"}", 4.0);
    }

    @Test
    void aCertificateThatEndsOrCannotBeReplacedShows() {
        assertThat(samples())
                .containsEntry("kq_certificate_left_seconds", 90.0)
                .containsEntry("kq_certificate_unusable", 1.0);
    }

    /** The JVM keeps its listeners for garbage collections, and may outlive many nodes. */
    @Test
    void closedMetricsDoNotKeepTheirNodeInMemory() throws Exception {
        WeakReference<Object> traffic = trafficOfAStoppedNode();

        eventually(
                "the node is collected",
                () -> {
                    System.gc();
                    return traffic.get() == null;
                });
    }

    private static WeakReference<Object> trafficOfAStoppedNode() throws Exception {
        SampleNode stopped = new SampleNode(SampleNode.ID);
        for (AutoCloseable one : new NodeMetrics(stopped.sources(), 10).subscriptions()) {
            one.close();
        }
        return new WeakReference<>(stopped.traffic);
    }

    @Test
    void theQuorumIsToldOfAsItsVoterSeesIt() {
        assertThat(samples())
                .containsEntry("kq_metadata_voters_down", 1.0)
                .containsEntry("kq_metadata_fsync_p99_seconds", 0.25);
    }

    @Test
    void topicsPartitionsAndTheirGroupsHaveSeries() {
        String partition = "{partition=\"0\",topic=\"t\"}";
        String position = "{group=\"g\",partition=\"0\",topic=\"t\"}";
        assertThat(samples())
                .containsEntry("kq_topic_produce_records_total{topic=\"t\"}", 5.0)
                .containsEntry("kq_topic_produce_bytes_total{topic=\"t\"}", 500.0)
                .containsEntry("kq_topic_fetch_records_total{topic=\"t\"}", 4.0)
                .containsEntry("kq_topic_fetch_bytes_total{topic=\"t\"}", 400.0)
                .containsEntry("kq_partition_start_offset" + partition, 2.0)
                .containsEntry("kq_partition_high_watermark" + partition, 11.0)
                .containsEntry("kq_partition_in_sync_replicas" + partition, 1.0)
                .containsEntry("kq_group_partition_committed_offset" + position, 3.0)
                .containsEntry("kq_group_partition_lag_records" + position, 7.0);
        assertThat(samples().keySet()).noneMatch(name -> name.startsWith("kafka_"));
    }

    @Test
    void aDeletedTopicLosesItsSeries() {
        node.traffic.topic("gone").produced(1, 1);

        assertThat(samples().keySet()).noneMatch(name -> name.contains("gone"));
    }

    @Test
    void beyondTheLimitUnhealthyPartitionsStayAndTheRestIsCounted() {
        SampleNode large = new SampleNode(1, 1, 1, 1, 1).asController();
        large.metadata.lead("t", 3, -1, List.of(1), List.of(1));
        large.metadata.lead("t", 4, 1, List.of(1, 2), List.of(1));

        Map<String, Double> samples =
                ExpositionText.parse(new NodeMetrics(large.sources(), 2, true).text()).samples();

        assertThat(
                        samples.keySet().stream()
                                .filter(name -> name.startsWith("kafka_topic_partition_leader{")))
                .containsExactlyInAnyOrder(
                        "kafka_topic_partition_leader{partition=\"3\",topic=\"t\"}",
                        "kafka_topic_partition_leader{partition=\"4\",topic=\"t\"}");
        assertThat(samples)
                .containsEntry("kq_partition_in_sync_replicas{partition=\"3\",topic=\"t\"}", 0.0)
                .containsEntry("kafka_controller_kafkacontroller_offlinepartitionscount", 1.0)
                .containsEntry("kq_metrics_omitted{kind=\"partitions\"}", 3.0);
    }

    @Test
    void aLimitOfZeroShowsNoNames() {
        assertThat(new NodeMetrics(node.sources(), 0, true).text())
                .doesNotContain("topic=", "group=");
    }

    @Test
    void anIsolatedLeaderLeavesItsPartitionsToItsSuccessor() {
        NodeMetrics all = new NodeMetrics(node.sources(), 10, true);
        String[] series = {
            "kq_partition_high_watermark{",
            "kq_group_partition_lag_records{",
            "kafka_topic_partitions{",
            "kafka_topic_partition_leader{",
            "kafka_consumergroup_lag{"
        };

        node.outOfTouch = true;
        assertThat(all.text()).doesNotContain(series).contains("kq_topic_produce_bytes_total{");

        node.outOfTouch = false;
        assertThat(all.text()).contains(series);
    }
}
