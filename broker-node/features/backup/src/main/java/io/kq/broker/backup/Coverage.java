package io.kq.broker.backup;

import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells whether the object store has every record that was written before a backup. Only then can
 * groups resume from that backup without skipping work whose output is lost. Pure.
 */
public final class Coverage {

    private Coverage() {}

    /** False below {@code metadata.version} 8. */
    public static boolean recordsLogEnds(ClusterBackup backup) {
        return Capability.RECORDED_LOG_ENDS.isSupportedBy(backup);
    }

    /** Whether its cluster had {@code remote.backup.enable}. */
    public static boolean backsUp(ClusterBackup backup) {
        return backup.rules().brokerSettings().stream()
                .anyMatch(setting ->
                        setting.brokerId() == BrokerSetting.ALL
                                && setting.name().equals(TierMode.BACKUP_SETTING)
                                && Boolean.parseBoolean(setting.value()));
    }

    public static TierMode modeOf(Topic topic, ClusterBackup backup) {
        return TierMode.of(topic.configs(), topic.internal(), backsUp(backup));
    }

    /** Whether the topic is tiered or backed up. */
    public static boolean hasTier(Topic topic, ClusterBackup backup) {
        return modeOf(topic, backup) != TierMode.NONE;
    }

    /** Whether the topic's new records reach the store. */
    public static boolean uploads(Topic topic, ClusterBackup backup) {
        return modeOf(topic, backup).uploads(topic.configs());
    }

    /** Whether the tiers of {@code now} reach the log ends of {@code earlier}. */
    public static boolean isCovered(ClusterBackup earlier, ClusterBackup now) {
        return recordsLogEnds(earlier)
                && uploadingInBoth(earlier, now)
                        .allMatch(partition ->
                                earlier.tiers().logEnds().getOrDefault(partition, Long.MAX_VALUE)
                                        <= uploadedEnd(partition, now));
    }

    /** Whether further uploads can cover it: no partition was offline when it was taken. */
    static boolean canBeCovered(ClusterBackup earlier, ClusterBackup now) {
        return recordsLogEnds(earlier)
                && uploadingInBoth(earlier, now).allMatch(earlier.tiers().logEnds()::containsKey);
    }

    /** The partitions of the topics that {@link #uploads}. */
    public static Stream<TopicIdPartition> uploading(ClusterBackup backup) {
        return backup.topics().stream()
                .filter(topic -> uploads(topic, backup))
                .flatMap(topic ->
                        IntStream.range(0, topic.partitions().size())
                                .mapToObj(index -> new TopicIdPartition(topic.id(), index)));
    }

    /** 0 without a tier. */
    public static long uploadedEnd(TopicIdPartition partition, ClusterBackup backup) {
        TierPointer pointer = backup.tiers().pointers().get(partition);
        return pointer == null ? 0 : pointer.endOffset();
    }

    private static Stream<TopicIdPartition> uploadingInBoth(
            ClusterBackup earlier, ClusterBackup now) {
        return uploading(earlier).filter(uploading(now).collect(Collectors.toSet())::contains);
    }
}
