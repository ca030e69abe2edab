package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The rules for the topic configs of tiered storage. Pure.
 *
 * @param hasStore whether the controller's node has {@code remote.storage.url}
 * @param defaultPolicy that node's static {@code log.cleanup.policy}
 * @param keepDeleted that node's {@code remote.deleted.topic.retention}
 */
public record TierConfigs(boolean hasStore, String defaultPolicy, Optional<Duration> keepDeleted) {

    public static final TierConfigs NO_STORE = new TierConfigs(false, "delete");

    private static final TopicConfig ENABLE = TopicConfig.REMOTE_STORAGE_ENABLE;

    /** The value of a local retention config that means "the same as the total retention". */
    private static final long AS_TOTAL = -2;

    /** Creates rules that keep the data of deleted topics for the default time. */
    public TierConfigs(boolean hasStore, String defaultPolicy) {
        this(hasStore, defaultPolicy, Optional.empty());
    }

    /**
     * Checks the configs of a new topic.
     *
     * @throws RejectedException INVALID_CONFIG, UPGRADE_NEEDED
     */
    void checkNew(Map<String, String> configs, MetadataImage image) {
        if (ENABLE.flag(configs)) {
            checkMayEnable(configs, image);
            checkTiered(configs);
        }
    }

    /**
     * Checks a change of configs.
     *
     * @return the record that notes the end of the topic's compaction, if this change ends it;
     *     otherwise empty
     * @throws RejectedException INVALID_CONFIG, UPGRADE_NEEDED
     */
    Optional<MetadataRecord> checkChange(TopicImage before, TopicImage after, MetadataImage image) {
        if (after.isTiered() && !before.isTiered()) {
            checkMayEnable(after.configs(), image);
            if (isCompacted(before.configs(), image)
                    || image.tiers().formerlyCompacted().contains(before.id())) {
                throw invalid(
                        ENABLE,
                        "A topic that has been compacted cannot be tiered. Copy its records to a"
                                + " new topic.");
            }
        }
        if (after.isTiered()) {
            checkTiered(after.configs());
        } else if (before.isTiered()
                && !TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE.flag(after.configs())) {
            throw invalid(
                    ENABLE,
                    "Turning remote.storage.enable off deletes the records that are only in the"
                        + " store, so it needs remote.log.delete.on.disable=true. To keep them and"
                        + " stop uploading, set remote.log.copy.disable=true.");
        }
        boolean ended =
                !before.isTiered()
                        && isCompacted(before.configs(), image)
                        && !isCompacted(after.configs(), image);
        return ended && image.cluster().supports(Capability.TIERED_STORAGE)
                ? Optional.of(new TierChanged(new TierFact.CompactionEnded(before.id())))
                : Optional.empty();
    }

    private void checkMayEnable(Map<String, String> configs, MetadataImage image) {
        if (!hasStore) {
            throw invalid(
                    ENABLE,
                    "remote.storage.enable=true needs an object store: set remote.storage.url on"
                            + " every node.");
        }
        Capability.TIERED_STORAGE.require(image.cluster().metadataVersion(), "Tiered storage");
        if (isCompacted(configs, image)) {
            throw compacted();
        }
    }

    private boolean isCompacted(Map<String, String> configs, MetadataImage image) {
        String otherwise =
                image.brokerConfigs()
                        .of(BrokerConfigChanged.ALL)
                        .getOrDefault("log.cleanup.policy", defaultPolicy);
        return configs.getOrDefault(TopicConfig.CLEANUP_POLICY.key(), otherwise)
                .contains("compact");
    }

    private static void checkTiered(Map<String, String> configs) {
        if (TopicConfig.CLEANUP_POLICY.includes(configs, "compact")) {
            throw compacted();
        }
        checkLocal(TopicConfig.LOCAL_RETENTION_MS, TopicConfig.RETENTION_MS, configs);
        checkLocal(TopicConfig.LOCAL_RETENTION_BYTES, TopicConfig.RETENTION_BYTES, configs);
    }

    /**
     * Checks that the local retention does not exceed the topic's total retention. If the topic
     * sets no total, that is not checked, because each broker enforces its own default in any case.
     */
    private static void checkLocal(
            TopicConfig local, TopicConfig total, Map<String, String> configs) {
        long kept = local.number(configs);
        long limit = total.number(configs);
        if (kept == AS_TOTAL) {
            return;
        }
        if (configs.containsKey(total.key()) && limit >= 0 && (kept < 0 || kept > limit)) {
            throw invalid(
                    local, local + "=" + kept + " keeps more than " + total + "=" + limit + ".");
        }
        if (TopicConfig.REMOTE_LOG_COPY_DISABLE.flag(configs) && kept != limit) {
            throw invalid(
                    local,
                    "With remote.log.copy.disable=true, "
                            + local
                            + "="
                            + kept
                            + " must be -2 or equal "
                            + total
                            + ".");
        }
    }

    private static RejectedException compacted() {
        return invalid(
                ENABLE,
                "A topic with cleanup.policy=compact cannot have remote.storage.enable=true,"
                        + " because uploaded records are never compacted.");
    }

    private static RejectedException invalid(TopicConfig config, String message) {
        return new RejectedException(ErrorCode.INVALID_CONFIG, message).with("name", config.key());
    }
}
