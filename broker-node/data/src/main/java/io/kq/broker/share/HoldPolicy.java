package io.kq.broker.share;

import com.google.re2j.Pattern;
import io.kq.broker.partition.PartitionLeader;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

/**
 * The rules by which one topic keeps jobs beyond retention and compaction, derived from its configs
 * and its cluster. A job is a record that a share group with delivery delays has not finished, or a
 * scheduled record that no group reads yet ("unclaimed"). Pure.
 *
 * @param millis how much longer than its retention a job is kept, or {@link QueueHolds#OFF}
 * @param strict whether a job is kept even beyond {@code millis} and the topic's size limit, until
 *     it is copied to a dead-letter topic
 * @param stored the topic's {@code share.retention.holders} config, if it has one
 * @param inherited whether this topic is a restored or mirrored copy, and {@code stored} was
 *     recorded for the original
 */
public record HoldPolicy(
        long millis, boolean strict, Optional<JobHolders> stored, boolean inherited) {

    static final HoldPolicy OFF = new HoldPolicy(QueueHolds.OFF, false, Optional.empty(), false);

    /**
     * The value of {@link TopicConfig#SHARE_RETENTION_HOLD_MS} that means "use the node's setting".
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
     * Whether the topic may have jobs that it does not record, because they arrived before its
     * cluster became strict. Only a search of its records finds them.
     */
    boolean needsSearch(MetadataImage image) {
        return strict && stored.isEmpty() && !JobHoldSettings.isStrictByDefault(image);
    }

    /** Whether every unclaimed job must be found and kept. */
    boolean mayHaveUnclaimed(TopicImage topic, MetadataImage image) {
        return (stored.isPresent() || needsSearch(image)) && keepsUnclaimed(topic, image);
    }

    /** The share groups that the topic names as its holders. */
    List<String> groups() {
        return stored.map(JobHolders::groups).orElse(List.of());
    }

    /**
     * The offset before which a group has skipped the partition's jobs without taking them over, or
     * 0.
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
     * Whether unclaimed jobs are kept until a group takes them over or an operator releases them,
     * and not only for {@link UnclaimedJobs#WORKER_WAIT}. Jobs cannot be released on a read-only
     * mirrored topic, so it does not keep those of groups that its mirror does not copy.
     */
    boolean keepsUnclaimed(TopicImage topic, MetadataImage image) {
        return strict
                && !QueueHolds.hasDeadLetters(topic)
                && (!topic.isReadOnly()
                        || (stored.isPresent()
                                && (groups().isEmpty() || mirrorsAnyGroup(topic, image))));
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
     * Whether a restored or mirrored topic still waits for the groups of its original to appear.
     * Until then any record may be their job, because a group's own delay applies to records
     * without a delivery-time header.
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
