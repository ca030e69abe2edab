package io.kq.broker.share;

import com.google.re2j.Pattern;
import io.kq.broker.partition.PartitionLeader;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

/**
 * How one topic holds jobs, according to its configs and its cluster. Pure.
 *
 * @param millis how much longer than its retention a job is kept, or {@link QueueHolds#OFF}
 * @param strict whether a job stays beyond that and beyond the size limit, unless a dead letter has
 *     saved it
 * @param stored who holds the topic's jobs
 * @param inherited whether {@code stored} was recorded for the original of this restored or
 *     mirrored topic
 */
public record HoldPolicy(
        long millis, boolean strict, Optional<JobHolders> stored, boolean inherited) {

    static final HoldPolicy OFF = new HoldPolicy(QueueHolds.OFF, false, Optional.empty(), false);

    /** The value of {@link TopicConfig#SHARE_RETENTION_HOLD_MS} that defers to the node. */
    public static final long AS_NODE = -2;

    /** {@code setting}: the value of {@link QueueHolds#SETTING}. */
    public static HoldPolicy of(TopicImage topic, MetadataImage image, long setting) {
        if (topic.internal()) {
            return OFF;
        }
        Optional<JobHolders> stored = JobHolders.parse(storedText(topic));
        Optional<JobHolders> copied =
                stored.filter(one -> !one.origin().equals(origin(topic, image)));
        long own = TopicConfig.SHARE_RETENTION_HOLD_MS.number(topic.configs());
        long millis =
                own != AS_NODE
                        ? own
                        : Math.max(
                                setting, copied.map(JobHolders::holdMillis).orElse(QueueHolds.OFF));
        return new HoldPolicy(
                millis,
                millis != QueueHolds.OFF
                        && image.cluster().hasDefault(ChangedDefault.STRICT_JOB_HOLDS),
                stored,
                copied.isPresent());
    }

    public static String storedText(TopicImage topic) {
        return topic.configs().getOrDefault(TopicConfig.SHARE_RETENTION_HOLDERS.key(), "");
    }

    /** A restored cluster keeps the ids of its topics, but has its own creation time. */
    public static String origin(TopicImage topic, MetadataImage image) {
        return topic.id() + "@" + image.cluster().createdAtMillis();
    }

    /** The share groups that the topic names as its holders. */
    List<String> groups() {
        return stored.map(JobHolders::groups).orElse(List.of());
    }

    /** {@link JobHolders#skippedEnd} */
    long skippedEnd(int partition) {
        return stored.map(one -> one.skippedEnd(partition)).orElse(0L);
    }

    /**
     * The offset before which an operator has given up a partition's unclaimed jobs. A writable
     * copy ignores its original's, because it may have ended earlier and reused those offsets.
     *
     * @param endOfEpoch where a leader epoch ends in the log; may block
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

    /** The same in a leader's log, and at least its start offset. May block. */
    long releasedEnd(TopicImage topic, PartitionLeader leader) {
        return Math.max(
                leader.reads().logStartOffset(),
                releasedEnd(
                        topic,
                        leader.partition().partition(),
                        epoch -> leader.reads().endOfEpoch(epoch).endOffset()));
    }

    /**
     * Whether unclaimed jobs stay until a group or an operator takes them over, and not only for
     * {@link UnclaimedJobs#WORKER_WAIT}. A standby cannot be released by itself, so it does not
     * keep the jobs of groups that its mirror leaves out.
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
     * Whether a copy still waits for the groups of its original. Any record may be their job,
     * because a group's own delay needs no header.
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
