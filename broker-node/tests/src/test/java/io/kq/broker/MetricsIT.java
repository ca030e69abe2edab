package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kq.broker.admin.ShippedQueries;
import io.kq.runtime.FreePorts;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole node tells of what was done with it. */
class MetricsIT {

    private final int port = FreePorts.next();

    private List<String> metrics() {
        return HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                                .build(),
                        BodyHandlers.ofString())
                .join()
                .body()
                .lines()
                .toList();
    }

    /** Two records are written, and a group has read one of them. */
    private static void work(InJvmNode node) {
        var topic =
                TopicServiceGrpc.newBlockingStub(node.channel())
                        .withDeadlineAfter(30, TimeUnit.SECONDS)
                        .createTopic(CreateTopicRequest.newBuilder().setName("t").build());
        assertThat(topic.getTopic().getName()).isEqualTo("t");
        Record record = Record.newBuilder().setValue(ByteString.copyFromUtf8("v")).build();
        ProduceBatch batch =
                ProduceBatch.newBuilder()
                        .setTopic("t")
                        .setPlain(Records.newBuilder().addRecords(record).addRecords(record))
                        .build();
        eventually(
                "written",
                () ->
                        !LogServiceGrpc.newBlockingStub(node.channel())
                                .produceOnce(
                                        ProduceOnceRequest.newBuilder().addBatches(batch).build())
                                .getResults(0)
                                .hasError());
        var committed =
                GroupServiceGrpc.newBlockingStub(node.channel())
                        .withDeadlineAfter(30, TimeUnit.SECONDS)
                        .commitOffsets(
                                CommitOffsetsRequest.newBuilder()
                                        .setGroup("g")
                                        .addOffsets(
                                                GroupOffset.newBuilder().setTopic("t").setOffset(1))
                                        .build());
        assertThat(committed).isNotNull();
    }

    @Test
    void aNodeTellsOfWhatWasDoneWithIt(@TempDir Path directory) throws Exception {
        try (InJvmNode node = InJvmNode.start(directory, "admin.listener=127.0.0.1:" + port)) {
            work(node);
            assertThat(metrics())
                    .contains(
                            "kq_produce_records_total 2.0",
                            "kq_produce_ack_duration_seconds_count 1",
                            "kq_group_commits_total 1.0",
                            "kq_group_lag_records{group=\"g\",topic=\"t\"} 1.0",
                            "kq_metadata_leader_known 1.0",
                            "kq_replication_leaders 1.0")
                    .anyMatch(line -> line.startsWith("kq_group_lag_seconds{group=\"g\""))
                    .anyMatch(line -> line.matches("kq_log_directory_free_bytes\\{.*} [1-9].*"))
                    .anyMatch(
                            line -> line.matches("kq_metadata_fsync_p99_seconds [0-9.E-]*[1-9].*"))
                    .anyMatch(line ->
                            line.startsWith("kq_request_duration_seconds_count")
                                    && line.contains("CreateTopic"));
            assertThat(node.faults()).isEmpty();
        }
    }

    @Test
    void aQueueWithoutWorkersHasItsSeriesAfterARestart(@TempDir Path directory) throws Exception {
        try (InJvmNode node = InJvmNode.start(directory)) {
            work(node);
            AlterShareOffsetsRequest.Builder reset =
                    AlterShareOffsetsRequest.newBuilder().setGroup("workers");
            reset.addOffsetsBuilder().setTopic("t");
            var _ =
                    ShareGroupServiceGrpc.newBlockingStub(node.channel())
                            .alterShareOffsets(reset.build());
        }
        try (InJvmNode node = InJvmNode.start(directory, "admin.listener=127.0.0.1:" + port)) {
            String labels = "{group=\"workers\",partition=\"0\",topic=\"t\"} ";
            eventually(
                    "the backlog and its age",
                    () -> {
                        List<String> lines = metrics();
                        return lines.contains("kq_share_backlog_records" + labels + "2.0")
                                && lines.stream()
                                        .anyMatch(line ->
                                                line.matches(
                                                        "kq_share_oldest_record_age_seconds.*"
                                                                + " [1-9]\\d{0,2}\\.0"));
                    });

            assertThat(ShippedQueries.problems(String.join("\n", metrics()) + "\n")).isEmpty();
            assertThat(node.faults()).isEmpty();
        }
    }
}
