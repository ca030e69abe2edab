package io.kq.broker.backup;

import io.kq.broker.tiering.ExpiredEnd;
import io.kq.broker.tiering.PointPromise;
import io.kq.broker.tiering.PointPromise.Range;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.StaticRetention;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives what a restore point promises from its own contents. Pure. */
final class Promises {
    private static final String DELAY_CONFIG = "share.delivery.delay.ms";

    private final ClusterBackup point;
    private final Map<Integer, Map<String, String>> settings = new HashMap<>();
    private final Map<TopicIdPartition, Long> unfinishedJobs = new HashMap<>();

    /** Their sources' retention applies, which the point does not know. */
    private final Set<UUID> mirrored = new HashSet<>();

    private final StaticRetention defaults;

    Promises(ClusterBackup point) {
        this.point = point;
        for (BrokerSetting setting : point.rules().brokerSettings()) {
            settings.computeIfAbsent(setting.brokerId(), any -> new HashMap<>())
                    .put(setting.name(), setting.value());
        }
        for (MirrorFact fact : point.rules().mirrors()) {
            if (fact instanceof MirroredTopic topic && topic.followsLogStart()) {
                mirrored.add(topic.topicId());
            }
        }
        findUnfinishedJobs();
        this.defaults = longestDefaults();
    }

    private void findUnfinishedJobs() {
        Set<String> delaying =
                point.rules().groupConfigs().stream()
                        .filter(config ->
                                config.name().equals(DELAY_CONFIG)
                                        && !config.value().startsWith("-"))
                        .map(ClusterBackup.GroupConfig::groupId)
                        .collect(Collectors.toSet());
        Map<UUID, JobHolders> held = new HashMap<>();
        for (Topic topic : point.topics()) {
            JobHolders.parse(TopicConfig.SHARE_RETENTION_HOLDERS.text(topic.configs()))
                    .ifPresent(holders -> held.put(topic.id(), holders));
        }
        for (Group group : point.groups()) {
            for (var position : group.shareOffsets().orElse(Map.of()).entrySet()) {
                JobHolders holders = held.get(position.getKey().topicId());
                if (delaying.contains(group.id())
                        || (holders != null && holders.groups().contains(group.id()))) {
                    unfinishedJobs.merge(
                            position.getKey(), position.getValue().offset(), Math::min);
                }
            }
        }
        // Until a group reads a topic with jobs, any of its records may be one.
        point.topics().stream()
                .filter(topic -> held.containsKey(topic.id()))
                .flatMap(topic -> partitionsOf(topic).stream())
                .forEach(id -> unfinishedJobs.putIfAbsent(id, 0L));
    }

    private StaticRetention longestDefaults() {
        Set<Integer> brokers = new HashSet<>(settings.keySet());
        brokers.removeIf(
                id -> settingsOf(id).keySet().stream().noneMatch(StaticRetention::isRecord));
        point.topics()
                .forEach(topic -> topic.partitions().forEach(at -> brokers.addAll(at.replicas())));
        return brokers.stream()
                .map(this::settingsOf)
                .map(own ->
                        StaticRetention.recordedIn(own)
                                .overriddenBy(settingsOf(BrokerSetting.ALL))
                                .overriddenBy(own))
                .reduce(StaticRetention::longest)
                .orElse(StaticRetention.BUILT_IN);
    }

    private Map<String, String> settingsOf(int brokerId) {
        return settings.getOrDefault(brokerId, Map.of());
    }

    PointPromise all() {
        Map<TierId, PointPromise.Topic> topics = new HashMap<>();
        for (Topic topic : point.topics()) {
            List<TopicIdPartition> ids = partitionsOf(topic);
            Optional<TierPointer> any =
                    ids.stream()
                            .flatMap(id -> Stream.ofNullable(point.tiers().pointers().get(id)))
                            .findFirst();
            if (any.isPresent()) {
                topics.put(
                        any.get().tier(topic.id()),
                        new PointPromise.Topic(
                                topic.id(),
                                retention(topic),
                                ids.stream().map(this::range).toList()));
            }
        }
        return new PointPromise(
                point.takenAtMillis(), Map.copyOf(topics), ExpiredEnd.isRecordedFor(point));
    }

    PointPromise.Pin pin(Topic topic, TopicIdPartition id) {
        return new PointPromise.Pin(point.takenAtMillis(), retention(topic), range(id));
    }

    static List<TopicIdPartition> partitionsOf(Topic topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                .toList();
    }

    private Range range(TopicIdPartition id) {
        TierPointer pointer = point.tiers().pointers().get(id);
        if (pointer == null) {
            return Range.NONE;
        }
        long end = point.tiers().logEnds().getOrDefault(id, pointer.endOffset());
        return new Range(
                pointer.sequence(),
                pointer.startOffset(),
                end,
                unfinishedJobs.getOrDefault(id, Range.NO_QUEUE));
    }

    private RetentionPolicy retention(Topic topic) {
        String policy =
                BackupSettings.cleanupPolicy(topic.configs(), settingsOf(BrokerSetting.ALL));
        return !policy.equals("delete") || mirrored.contains(topic.id())
                ? RetentionPolicy.keepAll()
                : new RetentionPolicy(
                        limit(TopicConfig.RETENTION_MS, topic, defaults.millis()),
                        limit(TopicConfig.RETENTION_BYTES, topic, defaults.bytes()));
    }

    private static long limit(TopicConfig config, Topic topic, long otherwise) {
        return topic.configs().containsKey(config.key())
                ? config.number(topic.configs())
                : otherwise;
    }
}
