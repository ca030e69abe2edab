package io.kq.broker.share;

import io.kq.broker.partition.TopicSettings;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.TopicConfig;

/**
 * How long after its timestamp a topic is sure to keep an unfinished job, a record of a share group
 * with delays. A negative time is unlimited. Pure.
 *
 * @param retention the topic's retention, extended by {@code holdMillis}
 * @param compactionMillis the time until a later record with its key may replace it; at least
 *     {@code holdMillis}
 * @param holdMillis how much longer than its retention a job is kept, or {@link QueueHolds#OFF}
 * @param strict whether a job outlives these times unless it has been copied to a dead letter
 */
record JobLifetime(
        RetentionPolicy retention, long compactionMillis, long holdMillis, boolean strict) {

    static final JobLifetime UNLIMITED =
            new JobLifetime(RetentionPolicy.keepAll(), -1, QueueHolds.OFF, false);

    static JobLifetime of(TopicImage topic, TopicSettings settings, HoldPolicy policy) {
        long hold = policy.millis();
        long added = Math.max(0, hold);
        long lagMillis = settings.number(TopicConfig.MIN_COMPACTION_LAG_MS, topic);
        boolean compacted = settings.includes(TopicConfig.CLEANUP_POLICY, topic, "compact");
        return new JobLifetime(
                settings.retention(topic).extendedBy(added),
                compacted ? Math.max(lagMillis, added) : -1,
                hold,
                policy.strict());
    }

    long millis() {
        long retentionMillis = retention.retentionMillis();
        return retentionMillis < 0 || compactionMillis < 0
                ? Math.max(retentionMillis, compactionMillis)
                : Math.min(retentionMillis, compactionMillis);
    }

    /**
     * The longest delivery delay that a group may use. Compaction counts only if jobs are kept
     * beyond it, because it would otherwise rule out every delay.
     */
    long delayMillisMax() {
        return holdMillis > 0 ? millis() : retention.retentionMillis();
    }

    /** Whether {@code retention.bytes} can delete an unfinished job. */
    boolean isSizeLimited() {
        return !strict && retention.retentionBytes() >= 0;
    }

    /**
     * Whether the group copies its unfinished jobs into dead letters before retention deletes them.
     */
    boolean savesJobsOf(ShareGroupConfig group) {
        return holdMillis != QueueHolds.OFF && group.copiesDeadLetters();
    }

    /** The settings that {@link #millis} follows from. */
    String settings() {
        return (millis() == compactionMillis ? "cleanup.policy=compact" : "retention.ms")
                + " and "
                + QueueHolds.SETTING
                + "="
                + holdMillis;
    }
}
