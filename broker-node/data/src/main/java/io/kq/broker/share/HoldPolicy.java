package io.kq.broker.share;

import com.google.re2j.Pattern;
import io.kq.broker.partition.PartitionLeader;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

/**
 * Decides how long one topic keeps jobs that retention or compaction would otherwise delete. Pure.
 *
 * <p>A job is a record that a share group with delivery delays has not finished. A record with a
 * delivery-time header that no such group is going to deliver is an unclaimed job. It stays until a
 * group starts to deliver it, or until an operator releases it, which means allows its deletion.
 * Brokers note a topic's jobs in its {@code share.retention.holders} config, the holders config.
 *
 * @param millis how long a job is kept after its retention has ended, or {@link QueueHolds#OFF}
 * @param strict whether a job is kept even beyond {@code millis} and the topic's size limit, unless
 *     it is copied to a dead-letter topic. That applies if the cluster has {@link
 *     JobHoldSettings#STRICT} enabled, or if the holders config says so.
 * @param stored the parsed holders config, if the topic has one
 * @param inherited whether a restore or mirror copied the holders config from another topic, and
 *     this cluster has not rewritten it yet. After the rewrite, only {@link JobHolders#copied}
 *     shows that the topic is a copy.
 */
public record HoldPolicy(
        long millis, boolean strict, Optional<JobHolders> stored, boolean inherited) {

    static final HoldPolicy OFF = new HoldPolicy(QueueHolds.OFF, false, Optional.empty(), false);

    /**
     * The value of the topic config {@link TopicConfig#SHARE_RETENTION_HOLD_MS} that defers to the
     * broker setting {@link QueueHolds#SETTING}.
     */
    public static final long AS_NODE = -2;

    /**
     * Returns the topic's policy.
     *
     * @param setting the value of {@link QueueHolds#SETTING}
     */
    public static HoldPolicy of(TopicImage topic, MetadataImage image, long setting) {
        if (topic.internal()) {
            return OFF;
        }
        Optional<JobHolders> stored = JobHolders.parse(storedText(topic));
        boolean inherited =
                stored.filter(one -> !one.origin().equals(origin(topic, image))).isPresent();
        Optional<JobHolders> copied = stored.filter(one -> inherited || one.copied());
        long own = TopicConfig.SHARE_RETENTION_HOLD_MS.number(topic.configs());
        long millis =
                own != AS_NODE
                        ? own
                        : Math.max(
                                setting, copied.map(JobHolders::holdMillis).orElse(QueueHolds.OFF));
        return new HoldPolicy(
                millis,
                millis != QueueHolds.OFF
                        && (JobHoldSettings.isStrict(image)
                                || stored.filter(JobHolders::strict).isPresent()),
                stored,
                inherited);
    }

    public static String storedText(TopicImage topic) {
        return topic.configs().getOrDefault(TopicConfig.SHARE_RETENTION_HOLDERS.key(), "");
    }

    /**
     * Identifies this topic in this cluster, to tell it from its copies. The topic id is not
     * enough, because a restored cluster keeps the ids. Its creation time differs.
     */
    public static String origin(TopicImage topic, MetadataImage image) {
        return topic.id() + "@" + image.cluster().createdAtMillis();
    }

    /**
     * Whether the topic has no holders config but may have jobs, so that its records must be read
     * to find them. Appends are checked for jobs, except those from before an upgraded cluster
     * enabled {@link JobHoldSettings#STRICT}, and those by a mirror or a restore.
     */
    boolean needsSearch(TopicImage topic, MetadataImage image) {
        return strict
                && stored.isEmpty()
                && (!JobHoldSettings.isStrictByDefault(image)
                        || topic.mirror().isPresent()
                        || image.tiers().restored().containsKey(topic.id()));
    }

    /**
     * Like {@link #needsSearch(TopicImage, MetadataImage)}, for the records of one partition from
     * an offset on. A copy needs no search once its copied records are gone.
     */
    boolean needsSearch(TopicImage topic, MetadataImage image, int partition, long fromOffset) {
        return needsSearch(topic, image)
                && (!JobHoldSettings.isStrictByDefault(image)
                        || fromOffset < copiedEnd(topic, image, partition));
    }

    /** The end of the records that a mirror or a restore has put into the partition. */
    private static long copiedEnd(TopicImage topic, MetadataImage image, int partition) {
        if (topic.isReadOnly()) {
            return Long.MAX_VALUE;
        }
        List<Long> cutover = topic.mirror().map(MirroredTopic::cutoverOffsets).orElse(List.of());
        TierFact.Restored restored = image.tiers().restored().get(topic.id());
        return Math.max(
                partition < cutover.size() ? cutover.get(partition) : 0,
                restored == null ? 0 : restored.endOffset(partition));
    }

    /** Whether every unclaimed job must be found and kept. */
    boolean mayHaveUnclaimed(TopicImage topic, MetadataImage image) {
        return (stored.isPresent() || needsSearch(topic, image)) && keepsUnclaimed(topic, image);
    }

    /** The share groups that the topic names as its holders. */
    List<String> groups() {
        return stored.map(JobHolders::groups).orElse(List.of());
    }

    /**
     * The offset before which a group without delays started past unclaimed jobs and so will never
     * deliver them, or 0.
     */
    long skippedEnd(int partition) {
        return stored.map(one -> one.skippedEnd(partition)).orElse(0L);
    }

    /**
     * Returns the offset before which an operator has released a partition's unclaimed jobs. A
     * writable copy ignores the release that was recorded for its original, because the copy may
     * have ended earlier and reused those offsets for new jobs.
     *
     * @param endOfEpoch returns the end offset of a leader epoch in the log; may block
     */
    long releasedEnd(TopicImage topic, int partition, IntToLongFunction endOfEpoch) {
        JobHolders.Release release = stored.map(one -> one.released().get(partition)).orElse(null);
        if (release == null) {
            return 0;
        }
        if (inherited) {
            return topic.isReadOnly() ? release.offset() : 0;
        }
        return Math.min(release.offset(), endOfEpoch.applyAsLong(release.leaderEpoch()));
    }

    /**
     * Returns the end of the released jobs in a leader's log, but at least the log start offset.
     * May block.
     */
    long releasedEnd(TopicImage topic, PartitionLeader leader) {
        return Math.max(
                leader.reads().logStartOffset(),
                releasedEnd(
                        topic,
                        leader.partition().partition(),
                        epoch -> leader.reads().endOfEpoch(epoch).endOffset()));
    }

    /**
     * Whether unclaimed jobs are kept without a time limit. Otherwise they are kept for only {@link
     * UnclaimedJobs#WORKER_WAIT} after their delivery time, to give a group time to start. An
     * operator cannot release jobs on a read-only mirrored topic, so it does not keep those of
     * groups that its mirror does not copy.
     */
    boolean keepsUnclaimed(TopicImage topic, MetadataImage image) {
        return strict
                && !QueueHolds.hasDeadLetters(topic)
                && (!topic.isReadOnly() || groups().isEmpty() || mirrorsAnyGroup(topic, image));
    }

    private boolean mirrorsAnyGroup(TopicImage topic, MetadataImage image) {
        return topic.mirror()
                .flatMap(copy -> image.mirrors().link(copy.mirror()))
                .filter(link -> groups().stream().anyMatch(id -> selects(link.selection(), id)))
                .isPresent();
    }

    private static boolean selects(MirrorSelection selection, String groupId) {
        Predicate<String> matches = pattern -> Pattern.matches(pattern, groupId);
        return (selection.groups().isEmpty() || selection.groups().stream().anyMatch(matches))
                && selection.excludedGroups().stream().noneMatch(matches);
    }

    /**
     * Whether a restored or mirrored topic keeps all its records because the share groups of its
     * original do not exist here yet. Any record may be their job, because a group's own delay also
     * applies to records without a delivery-time header.
     */
    boolean awaitsGroups(TopicImage topic, MetadataImage image, long nowMillis) {
        long copiedMillis =
                Math.max(
                        Math.max(topic.createdAtMillis(), image.cluster().createdAtMillis()),
                        topic.mirror().map(MirroredTopic::sinceMillis).orElse(0L));
        return inherited
                && !groups().isEmpty()
                && (keepsUnclaimed(topic, image)
                        || nowMillis - copiedMillis < UnclaimedJobs.WORKER_WAIT.toMillis());
    }
}
