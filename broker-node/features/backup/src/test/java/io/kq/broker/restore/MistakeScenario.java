package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Seeded applications, operators' mistakes and faults on a {@link ModelCluster}. */
final class MistakeScenario {
    private static final int STEPS = 16;
    private static final List<Map<String, String>> KINDS =
            List.of(
                    Map.of(),
                    Map.of("cleanup.policy", "compact", "delete.retention.ms", "1000"),
                    Map.of("remote.storage.enable", "true", "local.retention.ms", "7200000"),
                    Map.of("retention.ms", "10800000"),
                    Map.of("retention.bytes", "1500"),
                    Map.of("retention.ms", "-1"));

    private final ModelCluster cluster;
    private final RandomSource random;
    private final List<String> trace;
    private final Deque<Runnable> corrections = new ArrayDeque<>();
    private final Deque<Runnable> repairs = new ArrayDeque<>();

    MistakeScenario(ModelCluster cluster, List<String> trace) {
        this.cluster = cluster;
        this.random = cluster.node.random;
        this.trace = trace;
    }

    void run(Path spare) throws IOException, InterruptedException {
        KINDS.subList(0, 3).forEach(this::create);
        for (int step = 1; step <= STEPS; step++) {
            applications();
            act(any(cluster.available()));
            cluster.run(ModelCluster.TICK.multipliedBy(random.nextInt(5)));
        }
        undo(repairs);
        undo(corrections);
        long repairedAt = cluster.now();
        cluster.run(Duration.ofMinutes(30));
        PointOracle oracle = new PointOracle(cluster);
        assertThat(oracle.points().get(0).takenAtMillis())
                .as("points resume")
                .isGreaterThan(repairedAt);
        oracle.checkAll();
        oracle.runJobsOf(any(oracle.points()), spare);
        new JobOracle(cluster.jobs).checkAllFinish(cluster);
    }

    private void applications() {
        for (TopicModel topic : cluster.available()) {
            for (int left = random.nextInt(3); left > 0; left--) {
                int days = topic.equals(cluster.jobs) ? any(List.of(0, 0, 0, 0, 3, 30)) : 0;
                cluster.produce(topic, 1 + random.nextInt(5), Duration.ofDays(days));
            }
        }
        if (random.nextInt(3) == 0) {
            cluster.work();
        }
    }

    private void act(TopicModel topic) throws IOException, InterruptedException {
        Action action = any(List.of(Action.values()));
        trace.add(
                Instant.ofEpochMilli(cluster.now())
                        + " "
                        + action
                        + " "
                        + topic.name
                        + " "
                        + cluster.startOf(topic)
                        + ".."
                        + topic.records.size());
        Action firstSpared = cluster.hasDeadLetters ? Action.SWITCH_POLICY : Action.LIMIT_SIZE;
        if (topic.equals(cluster.jobs) && action.compareTo(firstSpared) >= 0) {
            return;
        }
        switch (action) {
            case PASS_HOURS -> cluster.jump(Duration.ofMinutes(30 + random.nextInt(300)));
            case PASS_DAYS -> cluster.jump(Duration.ofHours(12 + random.nextInt(96)));
            case CREATE -> create(any(KINDS));
            case SHORTEN_RETENTION ->
                    mistake(topic, "retention.ms", any(List.of("1000", "1800000")));
            case SHORTEN_DEFAULT -> {
                cluster.setDefaultRetention(1_000);
                corrections.push(() -> cluster.setDefaultRetention(ModelCluster.WEEK_MILLIS));
            }
            case CORRECT -> undo(corrections);
            case DELETE_RECORDS ->
                    cluster.deleteRecords(
                            topic, Math.max(0, topic.records.size() - any(List.of(0, 3, 10))));
            case PURGE -> purge(topic);
            case ELECT -> {
                cluster.setOffline(topic, false);
                cluster.replaceController();
            }
            case FAIL_STORE -> failStore();
            case OPEN_TRANSACTION -> repairs.push(cluster.beginTransaction());
            case REPAIR -> undo(repairs);
            case LOSE_OBJECT -> loseObject(topic);
            case LIMIT_SIZE -> mistake(topic, "retention.bytes", "1");
            case SWITCH_POLICY -> {
                if (!isTiered(topic)) {
                    mistake(topic, "cleanup.policy", topic.isCompacted() ? "delete" : "compact");
                }
            }
            case DELETE_TOPIC -> cluster.delete(topic);
            case GO_OFFLINE -> {
                cluster.setOffline(topic, true);
                repairs.push(() -> cluster.setOffline(topic, false));
            }
        }
        if (!repairs.isEmpty() && random.nextInt(4) == 0) {
            checkCompactionGoesOn();
        }
    }

    /** The last ones spare the queue's topic. */
    private enum Action {
        PASS_HOURS,
        PASS_DAYS,
        CREATE,
        SHORTEN_RETENTION,
        SHORTEN_DEFAULT,
        CORRECT,
        DELETE_RECORDS,
        PURGE,
        ELECT,
        FAIL_STORE,
        OPEN_TRANSACTION,
        REPAIR,
        LOSE_OBJECT,
        LIMIT_SIZE,
        SWITCH_POLICY,
        DELETE_TOPIC,
        GO_OFFLINE
    }

    private void create(Map<String, String> configs) {
        trace.add(cluster.create("topic" + cluster.topics.size(), configs).name + " " + configs);
    }

    private void mistake(TopicModel topic, String key, String value) {
        corrections.push(cluster.configure(topic, key, Optional.of(value)));
    }

    private static void undo(Deque<Runnable> changes) {
        while (!changes.isEmpty()) {
            changes.pop().run();
        }
    }

    private void failStore() {
        List<Fault> faults =
                random.nextInt(3) > 0
                        ? List.of(Fault.FAIL)
                        : List.of(
                                Fault.LOSE_RESPONSE,
                                Fault.NONE,
                                Fault.NONE,
                                Fault.NONE,
                                Fault.NONE);
        cluster.node.bucket.faults((request, key) -> any(faults));
        repairs.push(() -> cluster.node.bucket.faults(MemoryObjectStore.Faults.NONE));
    }

    private void purge(TopicModel topic) throws InterruptedException {
        undo(repairs);
        cluster.run(Duration.ofMinutes(5));
        if (random.nextInt(4) > 0) {
            cluster.deleteRecords(topic, random.nextInt(1 + topic.records.size()));
        }
        cluster.purge(topic);
        // Without a leader, another broker's sweep must finish the purge.
        boolean deletes = !topic.equals(cluster.jobs) && random.nextInt(3) == 0;
        if (deletes) {
            cluster.run(ModelCluster.TICK.multipliedBy(random.nextInt(3)));
            cluster.delete(topic);
        }
        trace.add("purged to " + topic.purgedEnd + (deletes ? " and deleted" : ""));
        cluster.run(Duration.ofMinutes(20));
        assertThat(cluster.purgedOffsetsInBucket(topic)).as("a purge erases").isEmpty();
    }

    /** Removes or truncates the newest object that has some local record. */
    private void loseObject(TopicModel topic) throws IOException, InterruptedException {
        undo(repairs);
        List<BatchRecord> local = cluster.node.read(topic.name);
        Optional<String> found =
                local.isEmpty()
                        ? Optional.empty()
                        : cluster.objectsWith(topic, any(local).offset()).stream()
                                .max(
                                        Comparator.comparingLong(key ->
                                                TierKeys.sequenceOf(nameOf(key)).orElseThrow()));
        if (found.isEmpty()) {
            return;
        }
        String key = found.get();
        trace.add(key);
        MemoryObjectStore bucket = cluster.node.bucket;
        bucket.overwrite(key, Arrays.copyOf(bucket.bytes(key), 10));
        if (random.nextInt(3) > 0) {
            bucket.remove(key);
        }
        cluster.jump(Duration.ofHours(1));
        cluster.run(Duration.ofMinutes(30));
        long base = TierKeys.baseOffsetOf(nameOf(key)).orElseThrow();
        if (topic.wasCompacted || base < cluster.node.leader(topic.name).log().logStartOffset()) {
            topic.damagedUntilMillis = isTiered(topic) ? Long.MAX_VALUE : cluster.now();
        }
    }

    private void checkCompactionGoesOn() throws IOException, InterruptedException {
        cluster.jump(ModelCluster.TICK);
        cluster.jump(Duration.ofMinutes(20));
        for (TopicModel topic : cluster.available()) {
            if (topic.isCompacted()) {
                assertThat(cluster.node.read(topic.name))
                        .map(record -> new String(requireNonNull(record.key()), UTF_8))
                        .as("compaction of %s goes on", topic.name)
                        .doesNotHaveDuplicates();
            }
        }
    }

    private static boolean isTiered(TopicModel topic) {
        return topic.configs.containsKey("remote.storage.enable");
    }

    private static String nameOf(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
