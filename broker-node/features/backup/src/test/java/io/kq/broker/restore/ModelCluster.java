package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.TopicSettings;
import io.kq.broker.share.QueueHolds;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.PartitionLimits;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.decision.TierConfigs;
import io.kq.metadata.decision.TopicDecisions;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A node with the continuous backup, and the model beside it. Each operation changes both. */
final class ModelCluster implements AutoCloseable {
    static final Duration TICK = Duration.ofSeconds(150);
    static final long WEEK_MILLIS = Duration.ofDays(7).toMillis();

    private static final String TRANSACTIONAL_TOPIC = "ledger";

    final SimulatedNode node;
    final SimulatedQueue queue;
    final TopicModel jobs;
    final boolean hasDeadLetters;
    final List<TopicModel> topics = new ArrayList<>();

    /** The available topics at each cut, by its time. */
    final NavigableMap<Long, List<TopicModel.View>> cuts = new TreeMap<>();

    private final BackupBug bug;
    private final KeptTopicDecisions deletions =
            new KeptTopicDecisions(
                    new TopicDecisions(
                            new TopicDefaults(1, 1, 1, new TierConfigs(true, "delete")),
                            new PartitionLimits(BrokerCapacity.UNLIMITED)),
                    Optional.empty());
    private SimulatedBackup backup;
    private long defaultRetentionMillis = WEEK_MILLIS;
    private long producerId;

    /** {@code createdAtLevel} chooses the cluster's defaults. */
    ModelCluster(Path home, RandomSource random, BackupBug bug, int createdAtLevel) {
        ManualClock clock = new ManualClock();
        List<MetadataRecord> first =
                List.of(
                        new ClusterCreated("model", clock.epochMillis(), 1, 0),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_6),
                        new FeatureLevelChanged(FeatureLevel.DEFAULTS, createdAtLevel),
                        new GroupConfigChanged(
                                SimulatedQueue.GROUP, "share.delivery.delay.ms", Optional.of("0")));
        this.bug = bug;
        this.node =
                new SimulatedNode(
                        ImageRecords.restore(first, 1, 1),
                        new MemoryObjectStore(),
                        home,
                        clock,
                        random);
        setForBrokers(TierMode.BACKUP_SETTING, "true");
        node.metadata.create(SimulatedQueue.STATE_TOPIC, Map.of("retention.ms", "-1"), true);
        this.jobs = create(SimulatedQueue.TOPIC, Map.of());
        this.hasDeadLetters = random.nextInt(2) == 0 && bug != BackupBug.RETENTION_IGNORES_JOBS;
        this.queue =
                new SimulatedQueue(
                        node,
                        new ShareStart(1, 0),
                        bug == BackupBug.RETENTION_IGNORES_JOBS
                                ? QueueHolds.OFF
                                : QueueHolds.DEFAULT_MILLIS,
                        hasDeadLetters ? Optional.of(new JobOracle(jobs)) : Optional.empty());
        this.backup = new SimulatedBackup(node, queue, bug, this::onCut);
    }

    long now() {
        return node.clock.epochMillis();
    }

    private void onCut() {
        cuts.put(
                now(),
                available().stream()
                        .map(topic -> topic.view(startOf(topic), defaultRetentionMillis))
                        .toList());
    }

    List<TopicModel> available() {
        return topics.stream().filter(topic -> !topic.deleted && !topic.offline).toList();
    }

    long startOf(TopicModel topic) {
        return node.leader(topic.name).reads().logStartOffset();
    }

    /** The node works through the whole time. */
    void run(Duration time) throws InterruptedException {
        for (long left = time.dividedBy(TICK); left > 0; left--) {
            jump(TICK);
        }
    }

    /** The node works only at the end of the time. */
    void jump(Duration time) throws InterruptedException {
        node.run(time);
        node.compact();
        backup.step();
    }

    TopicModel create(String name, Map<String, String> configs) {
        TopicModel topic = new TopicModel(name, configs);
        topic.configs.put("segment.bytes", "4096");
        topic.configs.put("segment.ms", "3600000");
        topic.configs.put("max.compaction.lag.ms", "900000");
        node.metadata.create(name, topic.configs, false);
        node.run(Duration.ZERO);
        topics.add(topic);
        return topic;
    }

    /** One batch, of a new idempotent producer. */
    void produce(TopicModel topic, int count, Duration delay) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        long due = now() + delay.toMillis();
        List<BatchRecord.Header> headers =
                delay.isZero()
                        ? List.of()
                        : List.of(
                                new BatchRecord.Header(
                                        DeliveryTime.HEADER, Long.toString(due).getBytes(UTF_8)));
        for (int i = 0; i < count; i++) {
            String key = "key" + node.random.nextInt(6);
            String value =
                    topic.isCompacted() && node.random.nextInt(5) == 0
                            ? ""
                            : topic.name + "#" + topic.records.size() + "#";
            batch.append(
                    now(),
                    key.getBytes(UTF_8),
                    value.isEmpty() ? null : value.getBytes(UTF_8),
                    headers);
            topic.records.add(new TopicModel.Written(now(), key, value, due));
        }
        node.append(
                topic.name,
                BatchBytes.of(batch.build(CompressionCodec.NONE, ++producerId, (short) 0, 0)),
                AppendOrigin.PRODUCER);
    }

    void work() {
        for (long offset : queue.work()) {
            assertThat(jobs.records.get((int) offset).dueMillis())
                    .as("no job runs early")
                    .isLessThanOrEqualTo(now());
            assertThat(jobs.finishedJobs.add(offset)).as("job %d runs once", offset).isTrue();
        }
    }

    /** Returns what undoes it. */
    Runnable configure(TopicModel topic, String key, Optional<String> value) {
        Optional<String> before = Optional.ofNullable(topic.configs.remove(key));
        value.ifPresent(text -> topic.configs.put(key, text));
        topic.wasCompacted |= topic.isCompacted();
        node.metadata.apply(
                List.of(
                        new TopicConfigChanged(
                                node.metadata.id(topic.name).topicId(), key, value)));
        if (topic.wasCompacted && !topic.isCompacted()) {
            node.metadata.apply(
                    List.of(
                            new TierChanged(
                                    new TierFact.CompactionEnded(
                                            node.metadata.id(topic.name).topicId()))));
        }
        node.run(Duration.ZERO);
        return () -> {
            if (!topic.deleted) {
                configure(topic, key, before);
            }
        };
    }

    void setDefaultRetention(long millis) {
        defaultRetentionMillis = millis;
        setForBrokers(StaticRetention.MILLIS_SETTING, Long.toString(millis));
        node.registry.configure(
                new TopicSettings(Map.of(TopicConfig.RETENTION_MS, Long.toString(millis))));
    }

    void setForBrokers(String name, String value) {
        node.metadata.apply(
                List.of(
                        new BrokerConfigChanged(
                                BrokerConfigChanged.ALL, name, Optional.of(value))));
    }

    void deleteRecords(TopicModel topic, long endOffset) {
        node.await(node.leader(topic.name).deleteRecords(endOffset));
        topic.deletedEnd = Math.max(topic.deletedEnd, endOffset);
    }

    void purge(TopicModel topic) throws InterruptedException {
        purge(topic, /* force= */ true);
    }

    /** Returns what the purge says stays. */
    List<String> purge(TopicModel topic, boolean force) throws InterruptedException {
        List<String> remaining = backup.purge(topic.name, force);
        topic.purgedEnd = startOf(topic);
        return remaining;
    }

    void delete(TopicModel topic) {
        node.metadata.decide((image, turn) ->
                deletions.delete(
                        new MetadataOperation.DeleteTopic(topic.name, false), image, turn));
        topic.deleted = true;
    }

    void undelete(TopicModel topic) {
        undeleteAs(topic.name, topic.name);
        topic.deleted = false;
    }

    /** The new topic is outside the model. */
    void undeleteAs(String name, String newName) {
        RestoreTopic restore = new RestoreTopic(name, Optional.empty(), newName, 0, Map.of());
        node.metadata.decide((image, turn) -> deletions.restore(restore, image, turn));
    }

    /** Either way, the leader forgets what it has known. */
    void setOffline(TopicModel topic, boolean offline) {
        if (!topic.deleted) {
            topic.offline = offline;
            node.metadata.setLeader(topic.name, offline ? PartitionImage.NO_LEADER : 0);
            node.run(Duration.ZERO);
        }
    }

    void replaceController() {
        backup = new SimulatedBackup(node, queue, bug, this::onCut);
    }

    /** On a topic outside the model. Returns what commits it. */
    Runnable beginTransaction() {
        if (node.metadata.image().topic(TRANSACTIONAL_TOPIC).isEmpty()) {
            node.metadata.create(TRANSACTIONAL_TOPIC, Map.of("retention.ms", "-1"), false);
            node.run(Duration.ZERO);
        }
        long id = ++producerId;
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(now(), null, new byte[1]);
        ByteBuffer bytes = batch.build(CompressionCodec.NONE, id, (short) 0, 0);
        RecordBatchBuilder.markTransactional(bytes);
        node.append(
                TRANSACTIONAL_TOPIC, BatchBytes.of(bytes), new AppendOrigin.Enlisted(1, 0, false));
        return () ->
                node.append(
                        TRANSACTIONAL_TOPIC,
                        new TransactionMarker(id, (short) 1, true, 1).toBatch(now()),
                        new AppendOrigin.Coordinator(true));
    }

    /** The keys of the objects that have a record. */
    List<String> objectsWith(TopicModel topic, long offset) {
        String value = topic.name + "#" + offset + "#";
        return node.bucket.keys().stream()
                .filter(key ->
                        key.endsWith(".batches")
                                && new String(node.bucket.bytes(key), StandardCharsets.ISO_8859_1)
                                        .contains(value))
                .toList();
    }

    List<Long> purgedOffsetsInBucket(TopicModel topic) {
        return LongStream.range(0, topic.purgedEnd)
                .filter(offset -> !objectsWith(topic, offset).isEmpty())
                .boxed()
                .toList();
    }

    @Override
    public void close() {
        node.close();
    }
}
