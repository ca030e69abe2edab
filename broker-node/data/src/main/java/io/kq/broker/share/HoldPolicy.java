package io.kq.broker.share;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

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
 *     JobHoldSettings#STRICT} enabled, or if the holders config says so. Otherwise an unclaimed job
 *     is kept for only {@link UnclaimedJobs#WORKER_WAIT} after its delivery time.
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
        if (inherited && stored.orElseThrow().groups().isEmpty()) {
            // No group with delays read the original, so no copied position has finished a job.
            stored = stored.map(one -> one.withSkips(copiedEnds(topic, image)));
        }

        // A node whose own settings lack the hold must not delete what the others keep.
        boolean offOnThisNode =
                setting == QueueHolds.OFF
                        && !image.brokerConfigs()
                                .of(BrokerConfigChanged.ALL)
                                .containsKey(QueueHolds.SETTING);
        long recorded =
                stored.filter(one -> inherited || one.copied() || (one.strict() && offOnThisNode))
                        .map(JobHolders::holdMillis)
                        .orElse(QueueHolds.OFF);
        long own = TopicConfig.SHARE_RETENTION_HOLD_MS.number(topic.configs());
        long millis = own != AS_NODE ? own : Math.max(setting, recorded);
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
     * Whether a strict policy may have to search some of the partition's records. Never blocks, and
     * errs towards true.
     */
    boolean needsSearch(TopicImage topic, MetadataImage image, int partition) {
        return searchEnd(topic, image, partition, epoch -> Long.MAX_VALUE) > 0;
    }

    /**
     * Returns the offset before which a strict policy removes no record without searching it for a
     * delivery time. Later records are known to be no jobs: a leader checked each at its append,
     * and would have written the holders config. That proves nothing about records that were
     * appended in another topic or cluster, or under metadata that a restore has since replaced.
     *
     * @param endOfEpoch returns the end offset of a leader epoch in the log; may block
     */
    long searchEnd(
            TopicImage topic, MetadataImage image, int partition, IntToLongFunction endOfEpoch) {
        if (!strict) {
            return 0;
        }
        if (stored.isPresent() || topic.isReadOnly() || !JobHoldSettings.isStrictByDefault(image)) {
            return Long.MAX_VALUE;
        }

        int formerEpoch =
                RestoredCluster.lastEpochBeforeRestore(
                        topic.partitions().get(partition).leaderEpoch());
        long formerClusterEnd = formerEpoch < 0 ? 0 : endOfEpoch.applyAsLong(formerEpoch);
        return Math.max(formerClusterEnd, copiedEnd(topic, image, partition));
    }

    private static List<Long> copiedEnds(TopicImage topic, MetadataImage image) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> copiedEnd(topic, image, partition))
                .toList();
    }

    /** The end of the records that a mirror or a restore has put into a writable partition. */
    private static long copiedEnd(TopicImage topic, MetadataImage image, int partition) {
        TierFact.Restored restored = image.tiers().restored().get(topic.id());
        return Math.max(
                cutoverOffset(topic, partition),
                restored == null ? 0 : restored.endOffset(partition));
    }

    private static long cutoverOffset(TopicImage topic, int partition) {
        List<Long> cutover = topic.mirror().map(MirroredTopic::cutoverOffsets).orElse(List.of());
        return partition < cutover.size() ? cutover.get(partition) : 0;
    }

    /**
     * Returns the end of the records that were mirrored from a topic without a holders config,
     * which therefore did not tell which jobs its groups had skipped. It is 0 unless the policy is
     * strict and the topic is writable.
     */
    long unknownSkipsEnd(TopicImage topic, int partition) {
        boolean told = inherited || stored.filter(JobHolders::copied).isPresent();
        return strict && !told ? cutoverOffset(topic, partition) : 0;
    }

    HoldPolicy asStrict() {
        return new HoldPolicy(millis, true, stored, inherited);
    }

    /** Like the other {@link #searchEnd}, in a leader's log. May block. */
    long searchEnd(TopicImage topic, MetadataImage image, PartitionLeader leader) {
        return searchEnd(topic, image, leader.partition().partition(), epochEndsOf(leader));
    }

    private static IntToLongFunction epochEndsOf(PartitionLeader leader) {
        return epoch -> leader.reads().endOfEpoch(epoch).endOffset();
    }

    /** The share groups that the topic names as its holders. */
    List<String> groups() {
        return stored.map(JobHolders::groups).orElse(List.of());
    }

    /**
     * The offset before which a group started past unclaimed jobs and so will never deliver them,
     * or 0.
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
                releasedEnd(topic, leader.partition().partition(), epochEndsOf(leader)));
    }

    /**
     * Whether a restored or mirrored topic keeps all its records because the share groups of its
     * original do not read it yet. Any record may be their job, because a group's own delay also
     * applies to records without a delivery-time header. A mirror can leave groups out, so its copy
     * waits for each of them. A restored topic waits for any group, because it often has a new name
     * and new readers. A group of a {@linkplain LostHolds lost hold} counts only if a restore or a
     * reset has set its position, because a new group can start behind its jobs.
     *
     * @param readers the holding groups that read the topic here
     */
    boolean awaitsGroups(
            TopicImage topic, MetadataImage image, Collection<Group> readers, long nowMillis) {
        List<String> arrived = arrived(topic, readers);
        long copiedMillis =
                Math.max(
                        Math.max(topic.createdAtMillis(), image.cluster().createdAtMillis()),
                        topic.mirror().map(MirroredTopic::sinceMillis).orElse(0L));
        return inherited
                && !arrived.containsAll(groups())
                && (arrived.isEmpty() || awaitsEachGroup(topic, stored.orElseThrow()))
                && (strict || nowMillis - copiedMillis < UnclaimedJobs.WORKER_WAIT.toMillis());
    }

    /** The readers that count in {@link #awaitsGroups}. */
    List<String> arrived(TopicImage topic, Collection<Group> readers) {
        boolean lost = stored.filter(JobHolders::isLost).isPresent();
        return readers.stream()
                .filter(group -> !lost || group.isPositionedIn(topic))
                .map(Group::id)
                .toList();
    }

    /** Whether one group is not enough to end {@link #awaitsGroups}. */
    public static boolean awaitsEachGroup(TopicImage topic, JobHolders inherited) {
        return topic.mirror().isPresent() || inherited.isLost();
    }
}
