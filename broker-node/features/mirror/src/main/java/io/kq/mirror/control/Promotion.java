package io.kq.mirror.control;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceConnection;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceGroup;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.GroupSync;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.mirror.MirroredTopic;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A planned cutover. It keeps no state outside the metadata, so repeating the command continues it.
 */
final class Promotion {

    /**
     * For so long the source's ends must stand still. Super users pass a fence, and ACLs take time
     * to spread.
     */
    private static final Duration QUIET_FENCED = Duration.ofSeconds(1);

    private static final Duration QUIET = Duration.ofSeconds(3);

    private final Job job;
    private final MirrorCommand.Promote command;
    private final Cutover cutover;
    private final long deadlineNanos;
    private Duration quiet = QUIET;
    private Map<TopicPartition, Long> lastEnds = Map.of();
    private long movedNanos;
    private Report report = new Report();
    private List<String> leftovers = List.of();

    Promotion(Job job, MirrorCommand.Promote command) {
        this.job = job;
        this.command = command;
        this.cutover = new Cutover(job, command.topics());
        this.deadlineNanos = job.deadline(command.timeout());
        this.movedNanos = job.target().nanoTime();
    }

    MirrorTask run() {
        MirrorLink link = job.target().link();
        if (link.state() == MirrorLink.State.PAUSED
                || link.state() == MirrorLink.State.FAILED_OVER) {
            throw Job.refusal(
                    job.subject()
                            + " is "
                            + link.state()
                            + ", and only an active one can be promoted.");
        }
        if (!link.isFinished()) {
            promote();
        }
        cutover.finish(MirrorLink.State.PROMOTED);
        List<TopicImage> topics = job.target().topics(command.topics());
        return report.finished(
                "Promoted " + topics.size() + " topic(s).", LinkStatus.cutOver(topics));
    }

    private void promote() {
        watchEnds(); // The quiet period starts before the sync, which may take seconds.

        // Whatever would block the promotion should do so before the source's producers are fenced.
        job.task().report("Syncing");
        Round first = job.round(Round.Mode.APPLY, command.topics());
        job.status().sync().allRules(first, false);
        cutover.unseal();
        watchEnds();
        require(first.report().differences().stream().findFirst());
        require(job.await(deadlineNanos, () -> CutoverCheck.notFollowing(runningCopies())));
        job.status().sync().holdingGroups(first, () -> checkGroups(first));
        if (command.fence()) {
            new Fence(job).add(cutover.topics());
            quiet = QUIET_FENCED;
            movedNanos = job.target().nanoTime();
        }
        require(job.await(deadlineNanos, this::attempt));
        leftovers.forEach(report::warn);
        Set<AclBinding> acls = job.target().image().acls().bindings();
        job.target().topics(command.topics()).stream()
                .filter(topic -> acls.contains(SourceAcls.fence(topic.name())))
                .forEach(
                        topic ->
                                report.warn(
                                        "An ACL here denies all writes to topic '"
                                                + topic.name()
                                                + "'. Remove it if it is an earlier fence."));
    }

    /** Finds the groups that this cluster's own consumers keep from being copied. */
    private void checkGroups(Round round) {
        GroupSnapshot snapshot = job.status().sync().snapshot(round, false);
        require(
                snapshot.unavailable().stream()
                        .findAny()
                        .map(partition -> partition + " is unavailable on the source."));
        require(job.await(deadlineNanos, () -> applyOnceReached(round, snapshot)));
        leftovers = new GroupSync(round).leftovers(snapshot);
        require(round.report().differences().stream().findFirst());
    }

    private Optional<String> applyOnceReached(Round round, GroupSnapshot snapshot) {
        List<MirrorPartition> copies = runningCopies();
        Optional<String> awaited = CutoverCheck.awaitedBy(snapshot, copies);
        if (awaited.isEmpty()) {
            job.status().sync().groups(round, snapshot, copies);
        }
        return awaited;
    }

    private List<MirrorPartition> runningCopies() {
        List<MirrorPartition> copies = cutover.copies();
        require(
                copies.stream()
                        .filter(copy -> copy.state() == MirrorPartition.State.STOPPED)
                        .findFirst()
                        .map(copy -> copy.partition() + " is stopped. " + copy.detail()));
        return copies;
    }

    private Optional<String> attempt() {
        try {
            watchEnds();
            if (job.target().nanoTime() - movedNanos < quiet.toNanos()) {
                return Optional.of(
                        "The source has not been without writes for " + quiet.toSeconds() + " s.");
            }
            List<MirrorPartition> copies = runningCopies();
            return CutoverCheck.notFollowing(copies)
                    .or(() -> CutoverCheck.incomplete(copies, lastEnds))
                    .or(this::commit);
        } catch (SourceException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private void watchEnds() {
        Map<TopicPartition, Long> ends = sourceEnds();
        if (!ends.equals(lastEnds)) {
            lastEnds = ends;
            movedNanos = job.target().nanoTime();
        }
    }

    private Map<TopicPartition, Long> sourceEnds() {
        SourceConnection connection = job.source().connection();
        return connection.endOffsets(
                connection.cluster().requireSourceOf(job.target().link()),
                Target.partitionsOf(cutover.topics()));
    }

    private Optional<String> commit() {
        Round round = job.round(Round.Mode.APPLY, command.topics());
        report = round.report();
        job.status().sync().allRules(round, false);
        try {
            List<MirrorPartition> copies =
                    cutover.seal(MirroredTopic.State.PROMOTING, deadlineNanos);
            Optional<String> blocker =
                    CutoverCheck.notIn(MirrorPartition.State.SEALED, copies)
                            .or(() -> syncGroups(round, copies))
                            .or(() -> CutoverCheck.incomplete(copies, sourceEnds()));
            if (blocker.isPresent()) {
                return blocker;
            }
            cutover.open(MirroredTopic.State.PROMOTED, copies);
            return cutover.topics().stream()
                    .findFirst()
                    .map(topic -> "Topic '" + topic.name() + "' has new partitions.");
        } finally {
            cutover.unseal();
        }
    }

    private Optional<String> syncGroups(Round round, List<MirrorPartition> copies) {
        job.status().sync().holdingGroups(round, () -> applyFinalOffsets(round, copies));
        return report.differences().stream().findFirst();
    }

    private void applyFinalOffsets(Round round, List<MirrorPartition> copies) {
        GroupSnapshot snapshot = job.status().sync().snapshot(round, true);
        CutoverCheck.incomplete(copies, snapshot.ends())
                .ifPresentOrElse(
                        report::differs, () -> job.status().sync().groups(round, snapshot, copies));

        Set<TopicPartition> promoted =
                copies.stream().map(MirrorPartition::partition).collect(Collectors.toSet());
        for (SourceGroup group : snapshot.groups()) {
            if (group.active() && !Collections.disjoint(promoted, group.positions().keySet())) {
                report.warn(
                        "Group '"
                                + group.id()
                                + "' still has members on the source, and may repeat here what they"
                                + " read from now on.");
            }
        }
    }

    private void require(Optional<String> blocker) {
        if (blocker.isPresent()) {
            boolean fenced =
                    cutover.topics().stream()
                            .map(TopicImage::name)
                            .anyMatch(job.target().noted(MirrorNote.Kind.FENCE)::contains);
            throw Job.refusal(
                    "Cannot promote: "
                            + blocker.get()
                            + (fenced
                                    ? " The source stays fenced. Repeat the command, or remove the"
                                            + " fence with 'kq mirror resume "
                                            + job.target().mirror()
                                            + "'."
                                    : ""));
        }
    }
}
