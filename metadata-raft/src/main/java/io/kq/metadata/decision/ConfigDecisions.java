package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.heap.StoreHeap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides incremental changes of topic and broker configs: a config that the operation does not
 * name keeps its value. Pure.
 */
public final class ConfigDecisions {

    /** This many partition changes fit in a batch with room to spare. */
    static final int PARTITIONS_PER_BATCH_MAX = 4_000;

    /**
     * Topic configs may always take this much heap, so that retention can still be configured when
     * the heap budget for metadata is used up.
     */
    static final long GUARANTEED_CONFIG_BYTES = 1 << 20;

    private ConfigDecisions() {}

    /** Changes a topic's configs with no limit on their heap. */
    public static Decision<UUID> alter(AlterTopicConfigs operation, MetadataImage image) {
        return alter(operation, image, StoreHeap.UNLIMITED);
    }

    /** Changes a topic's configs in a cluster without an object store. */
    public static Decision<UUID> alter(
            AlterTopicConfigs operation, MetadataImage image, StoreHeap heap) {
        return alter(operation, image, heap, TierConfigs.NO_STORE);
    }

    /**
     * Validates the whole change, and writes the configs that differ. Lowering {@code
     * min.insync.replicas} also clears the ELR of each partition whose ISR now meets it, because
     * those replicas will miss later commits (replication rule 21).
     *
     * @param heap the heap budget that the stores on the controller's node share
     * @return the topic's id
     */
    public static Decision<UUID> alter(
            AlterTopicConfigs operation, MetadataImage image, StoreHeap heap, TierConfigs tiering) {
        TopicImage topic =
                image.topic(operation.topic())
                        .orElseThrow(() -> TopicDecisions.notFound(operation.topic()));
        InternalTopics.protectConfigs(topic, operation.changes().keySet());
        List<MetadataRecord> records = new ArrayList<>();
        normalized(operation.changes())
                .forEach((key, requested) -> {
                    Optional<String> value = requested.map(set -> merged(topic, key, set));
                    value.ifPresent(set -> ConfigLevels.requireForTopic(key, set, image));
                    Optional<String> currentValue = Optional.ofNullable(topic.configs().get(key));
                    if (!currentValue.equals(value)) {
                        records.add(new TopicConfigChanged(topic.id(), key, value));
                    }
                });
        if (records.isEmpty()) {
            return Decision.nothing(topic.id());
        }
        MetadataImage changed = ImageTransition.applyStrictly(image, records).after();
        TopicImage after = changed.topic(topic.id()).orElseThrow();
        // The lags are checked only when they change, so that a topic that an earlier version
        // created with invalid lags can still change its other configs.
        if (operation.changes().containsKey(TopicConfig.MIN_COMPACTION_LAG_MS.key())
                || operation.changes().containsKey(TopicConfig.MAX_COMPACTION_LAG_MS.key())) {
            checkCompactionLags(after.configs());
        }
        tiering.checkChange(topic, after, image).ifPresent(records::add);
        LongConfigValues.check(topic.configs(), after.configs(), image);
        if (after.configs().size() > topic.configs().size()) {
            checkHeap(image.summary().configBytes(), changed.summary().configBytes(), heap);
        }
        if (operation.validateOnly()) {
            return Decision.nothing(topic.id());
        }
        records.addAll(PartitionEdits.elrClearingRecords(topic, after));
        return Decision.of(records, topic.id());
    }

    private static String merged(TopicImage topic, String key, String value) {
        return key.equals(TopicConfig.SHARE_RETENTION_HOLDERS.key())
                ? JobHolders.merge(topic.configs().getOrDefault(key, ""), value)
                : value;
    }

    /**
     * Checks the heap for added configs only. {@link LongConfigValues} limits the growth of a
     * value.
     */
    private static void checkHeap(long beforeBytes, long afterBytes, StoreHeap heap) {
        long freeBytes = Math.max(0, heap.forPartitions().freeBytes().getAsLong());
        if (afterBytes > GUARANTEED_CONFIG_BYTES && afterBytes - beforeBytes > freeBytes) {
            throw new RejectedException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "Topic configs would take "
                                    + afterBytes
                                    + " bytes of heap; the limit is "
                                    + Math.max(GUARANTEED_CONFIG_BYTES, beforeBytes + freeBytes)
                                    + ", because partitions, groups and other stores use up"
                                    + " max.store.bytes. Delete topics, configs or groups, or give"
                                    + " the voters more heap (KQ_HEAP_OPTS).")
                    .with("setting", "max.store.bytes");
        }
    }

    /**
     * Writes the broker configs that differ.
     *
     * @return the broker's id
     */
    public static Decision<Integer> alter(AlterBrokerConfigs operation, MetadataImage image) {
        int id = operation.brokerId();
        // A node sends an empty change to learn the latest metadata index. Committing a no-op
        // proves that this controller is still active, so that the index is current.
        if (id == BrokerConfigChanged.ALL
                && operation.changes().isEmpty()
                && !operation.validateOnly()) {
            return Decision.of(List.of(new MetadataRecord.NoOp()), id);
        }
        if (id != BrokerConfigChanged.ALL) {
            DrainDecisions.require(id, image);
        } else {
            protectBackup(operation.changes(), image);
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (Map.Entry<String, Optional<String>> change : operation.changes().entrySet()) {
            String key = change.getKey();
            change.getValue().ifPresent(set -> ConfigLevels.requireForBroker(key, set, image));
            Optional<String> value =
                    key.equals(MinIsr.KEY)
                            ? change.getValue().map(TopicConfig.MIN_INSYNC_REPLICAS::normalize)
                            : change.getValue();
            if (!Optional.ofNullable(image.brokerConfigs().of(id).get(key)).equals(value)) {
                records.add(new BrokerConfigChanged(id, key, value));
            }
        }
        return records.isEmpty() || operation.validateOnly()
                ? Decision.nothing(id)
                : withElrChanges(records, id, image);
    }

    /**
     * Rejects the removal of the backup setting, which is easily an accident: Kafka's AlterConfigs
     * deletes every setting that it does not name.
     */
    private static void protectBackup(Map<String, Optional<String>> changes, MetadataImage image) {
        Optional<String> change = changes.get(TierMode.BACKUP_SETTING);
        if (change != null && change.isEmpty() && image.brokerConfigs().backsUp()) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            "Removing remote.backup.enable would delete the continuous backup. If"
                                    + " you mean that, set it to false.")
                    .with("name", TierMode.BACKUP_SETTING);
        }
    }

    /**
     * Stores the active controller's static {@code min.insync.replicas}. Leaders and the controller
     * must apply the same minimum (replication rule 21), so no node applies the value in its own
     * file.
     *
     * @param value {@link MinIsr#NO_DEFAULT} if the controller has none
     */
    public static Decision<Boolean> storeStaticMinIsr(int value, MetadataImage image) {
        Optional<String> text =
                value == MinIsr.NO_DEFAULT
                        ? Optional.empty()
                        : Optional.of(Integer.toString(value));
        int id = BrokerConfigChanged.CONTROLLER_STATIC;
        return needsStaticMinIsr(value, image)
                ? withElrChanges(
                        List.of(new BrokerConfigChanged(id, MinIsr.KEY, text)), true, image)
                : Decision.nothing(false);
    }

    /** Whether {@link #storeStaticMinIsr} would change something. */
    public static boolean needsStaticMinIsr(int value, MetadataImage image) {
        String stored =
                image.brokerConfigs()
                        .of(BrokerConfigChanged.CONTROLLER_STATIC)
                        .getOrDefault(MinIsr.KEY, Integer.toString(MinIsr.NO_DEFAULT));
        return image.cluster().supports(Capability.TOPIC_DEFAULTS)
                && !stored.equals(Integer.toString(value));
    }

    /**
     * Adds the ELR changes that a lower default min ISR requires. If they exceed one batch, the
     * partitions change first, because a smaller ELR is also safe under the old minimum.
     */
    private static <R> Decision<R> withElrChanges(
            List<MetadataRecord> configs, R reply, MetadataImage image) {
        MetadataDelta delta = ImageTransition.applyStrictly(image, configs);
        List<MetadataRecord> records = new ArrayList<>();
        for (String name : delta.changedTopics()) {
            records.addAll(
                    PartitionEdits.elrClearingRecords(
                            image.topic(name).orElseThrow(),
                            delta.after().topic(name).orElseThrow()));
            if (records.size() > PARTITIONS_PER_BATCH_MAX) {
                return new Decision<>(records.subList(0, PARTITIONS_PER_BATCH_MAX), reply, false);
            }
        }
        records.addAll(configs);
        return Decision.of(records, reply);
    }

    /**
     * Checks that the minimum compaction lag does not exceed the maximum.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    static void checkCompactionLags(Map<String, String> configs) {
        long min = TopicConfig.MIN_COMPACTION_LAG_MS.number(configs);
        long max = TopicConfig.MAX_COMPACTION_LAG_MS.number(configs);
        if (min > max) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            "min.compaction.lag.ms="
                                    + min
                                    + " is more than max.compaction.lag.ms="
                                    + max
                                    + ".")
                    .with("name", TopicConfig.MIN_COMPACTION_LAG_MS.key());
        }
    }

    /**
     * Normalizes the values, and orders the changes as their records will be applied. The backup
     * setting comes last. If one change turns the topic's backup off and tiering on, the other
     * order would discard the uploaded data in between.
     */
    private static Map<String, Optional<String>> normalized(Map<String, Optional<String>> changes) {
        Map<String, Optional<String>> normalized =
                new TreeMap<>(
                        Comparator.<String, Boolean>comparing(TierMode.BACKUP_SETTING::equals)
                                .thenComparing(Comparator.naturalOrder()));
        changes.forEach((key, value) -> {
            TopicConfig config = TopicConfig.require(key);
            normalized.put(key, value.map(config::normalize));
        });
        return normalized;
    }
}
