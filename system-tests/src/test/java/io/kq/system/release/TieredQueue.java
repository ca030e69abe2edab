package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A queue with dead letters on a tiered topic that node 0 leads. When that node changes its
 * version, each version must continue from the manifests and the queue state of the other.
 */
final class TieredQueue {

    /** Two such records fill a segment, which then leaves the disk. */
    private static final String PADDING = ".".repeat(3000);

    private final EmbeddedCli kq;
    private final UnaryOperator<String> worker;
    private final List<String> jobs = new ArrayList<>();

    /** {@code worker} runs the arguments of a {@code kq} command, and returns its output. */
    TieredQueue(EmbeddedCli kq, UnaryOperator<String> worker) {
        this.kq = kq;
        this.worker = worker;
    }

    static Map<String, String> nodeSettings(Path bucket) throws IOException {
        return Map.of(
                "remote.storage.url", Files.createDirectories(bucket).toUri().toString(),
                "remote.upload.interval", "500ms",
                "log.retention.check.interval.ms", "500ms",
                "share.coordinator.state.topic.num.partitions", "1");
    }

    /** Adds two jobs, accepts one and rejects the other, and reads all jobs from the bucket. */
    void work(String stage) {
        if (jobs.isEmpty()) {
            create();
        }
        eventually("node 0 leads the queue", this::electNodeZero);
        String good = produce("good-" + stage);
        String bad = produce("bad-" + stage);
        String take = "consume jobs --group workers --share --max-messages 1 --timeout-ms 60000";
        assertThat(worker.apply(take).lines()).containsExactly(good);
        assertThat(worker.apply(take + " --reject").lines()).containsExactly(bad);
        eventually("the dead letter " + stage, () -> records("dlq.jobs").contains(bad));
        eventually(
                "the earlier jobs are only in the bucket " + stage,
                () -> firstLocalOffset() >= jobs.size() - 1);
        assertThat(records("jobs")).isEqualTo(jobs);
    }

    private void create() {
        output(
                "topics create jobs --replica-assignment 0:1:2 --config segment.bytes=4096"
                        + " --config remote.storage.enable=true --config local.retention.ms=1");
        output("topics create dlq.jobs -p 1 --config errors.deadletterqueue.group.enable=true");
        output(
                "configs alter --entity-type groups --entity-name workers --add-config "
                        + String.join(
                                ",",
                                "share.auto.offset.reset=earliest",
                                "errors.deadletterqueue.topic.name=dlq.jobs",
                                "errors.deadletterqueue.copy.record.enable=true"));
    }

    private boolean electNodeZero() {
        kq.run(
                List.of("leaders", "--election-type=preferred", "--topic=jobs", "--partition=0"),
                "");
        return kq.run(List.of("topics", "describe", "jobs"), "").out().contains("Leader: 0");
    }

    private String produce(String name) {
        String job = name + PADDING;
        Ran produced = kq.run(List.of("produce", "jobs", "--compression-codec=none"), job + "\n");
        assertThat(produced.exitCode()).as(produced.err()).isZero();
        jobs.add(job);
        return job;
    }

    private long firstLocalOffset() {
        return kq.jsonLines("offsets", "--topic=jobs", "--time=earliest-local", "-o", "jsonl")
                .get(0)
                .get("offset")
                .getAsLong();
    }

    private List<String> records(String topic) {
        return output("consume " + topic + " --from-beginning --until-end").lines().toList();
    }

    private String output(String command) {
        return kq.output(command.split(" ", -1));
    }
}
