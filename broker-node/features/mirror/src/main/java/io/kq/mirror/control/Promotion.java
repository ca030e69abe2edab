package io.kq.mirror.control;

import io.kq.broker.schema.core.RegistryState;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.compare.Effects;
import io.kq.mirror.schemas.RegistryLog;
import io.kq.mirror.schemas.RegistryReading;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceGroup;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.GroupSnapshot;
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
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** The registry is read again during the quiet period, once the writes seem to have ended. */
    private static final Duration SCHEMAS_AFTER = Duration.ofMillis(100);

    private static final int LISTED_MAX = 10;

    private final Job job;
    private final MirrorCommand.Promote command;
    private final Cutover cutover;

    /** Of the checks before the fence. */
    private final Report checks;

    private long deadlineNanos;
    private Duration quiet = QUIET;
    private Map<TopicPartition, Long> lastEnds = Map.of();
    private long movedNanos;
    private Report report = new Report();
    private List<String> written = List.of();
    private boolean schemasCaughtUp;
    private boolean brokersWereStale;

    /** As of the last whole read that found no difference. */
    private Optional<RegistryLog> registry = Optional.empty();

    Promotion(Job job, MirrorCommand.Promote command) {
        this.job = job;
        this.command = command;
        this.cutover = new Cutover(job, command.topics());
        this.checks = new Report(command.accepted());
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
        require(job.await(job.deadline(command.timeout()), () -> checkBrokers(newRound())));
        watchEnds(); // The quiet period starts before the sync, which may take seconds.

        // Whatever would block the promotion should do so before the source's producers are fenced.
        job.task().report("Syncing");
        if (command.fence()) {
            new Fence(job).requirePossible(cutover.topics());
        }
        Round first = job.round(Round.Mode.APPLY, command.topics()).reportingTo(checks);
        job.status().sync().allRules(first, false);
        cutover.unseal();
        new Effects(first).compareRules();
        readRegistry(first);
        deadlineNanos = job.deadline(command.timeout());
        watchEnds();
        require(listed(checks.differences(), " "));
        require(job.await(deadlineNanos, () -> CutoverCheck.notFollowing(runningCopies())));
        job.status().sync().holdingGroups(first, () -> checkGroups(first));
        syncRegistry(first);
        require(listed(checks.differences(), " "));
        if (command.fence()) {
            new Fence(job).add(cutover.topics());
            quiet = QUIET_FENCED;
            movedNanos = job.target().nanoTime();
        }
        require(job.await(deadlineNanos, this::attempt));
        report.addAsRemarks(checks);
        Set<AclBinding> acls = job.target().image().acls().bindings();
        job.target().topics(command.topics()).stream()
                .filter(topic -> acls.contains(SourceAcls.fence(topic.name())))
                .forEach(topic ->
                        report.warn(
                                "An ACL here denies all writes to topic '"
                                        + topic.name()
                                        + "'. Remove it if it is an earlier fence."));
    }

    /** A broker that has just reached its controller again gets a quiet period to catch up. */
    private Optional<String> checkBrokers(Round round) {
        StaleBrokers stale = StaleBrokers.probe(round, cutover.topics());
        Report found = new Report(command.accepted());
        stale.unknown().ifPresent(why -> found.differs(Deviation.STALE, "", why));
        require(found.differences().stream().findFirst()); // Waiting would not help.
        stale.cutOff()
                .or(stale::unreachable)
                .ifPresent(why -> found.differs(Deviation.STALE, "", why));
        if (!found.differences().isEmpty()) {
            brokersWereStale = true;
            return found.differences().stream().findFirst();
        }
        if (brokersWereStale) {
            brokersWereStale = false;
            movedNanos = job.target().nanoTime();
            return Optional.of("The source's brokers have only just reached their controller.");
        }
        checks.addAsRemarks(found);
        return Optional.empty();
    }

    private void readRegistry(Round round) {
        int differences = round.report().differences().size();
        Map<TopicPartition, Long> ends = RegistryLog.readEnds(round);
        OptionalInt highestId = job.status().schemas().highestCopiedId(round);
        RegistryReading reading = job.status().schemas().all(round, false).orElse(null);
        if (reading == null) {
            return;
        }
        new Effects(round).compareSchemas(reading);
        if (round.report().differences().size() == differences) {
            RegistryState copied = round.local().registry().state();
            registry =
                    Optional.of(
                            new RegistryLog(ends, highestId.orElse(copied.highestId()), copied));
        }
        if (ends.isEmpty() && !reading.source().versions().isEmpty()) {
            checks.unchecked(
                    "Changes to the registry's configs and existing subjects during the promotion,"
                            + " because the source does not show the registry's topic.");
        }
    }

    /** Only a whole read finds a changed config, a deleted version or a reused id. */
    private void syncRegistry(Round round) {
        job.status().schemas().catchUp(round, false);
        if (registry.filter(log -> log.hasUncopiedChanges(round)).isPresent()) {
            job.task().report("Reading the changed registry");
            long startNanos = job.target().nanoTime();
            readRegistry(round);
            // As with the first read, the timeout is only for waiting.
            deadlineNanos += job.target().nanoTime() - startNanos;
        }
    }

    /** Finds the groups that this cluster's own consumers keep from being copied. */
    private void checkGroups(Round round) {
        GroupSnapshot snapshot = job.status().sync().snapshot(round, false);
        require(
                snapshot.unavailable().stream()
                        .findAny()
                        .map(partition -> partition + " is unavailable on the source."));
        checkOtherCopies(round, snapshot);
        require(listed(checks.differences(), " "));
        require(job.await(deadlineNanos, () -> applyOnceReached(round, snapshot)));
        new Effects(round).comparePositions(snapshot);
        new Effects(round).warnOfLeftovers(snapshot);
        require(listed(checks.differences(), " "));
    }

    /** The groups of the promoted topics may have written their output to any other. */
    private void checkOtherCopies(Round round, GroupSnapshot snapshot) {
        if (command.topics().isEmpty()
                || snapshot.groups().stream()
                        .flatMap(group -> group.positions().keySet().stream())
                        .noneMatch(partition -> round.covers(partition.topic()))) {
            return;
        }
        Target target = job.target();
        Set<String> others = target.noted(MirrorNote.Kind.UNCOPIED);
        others.addAll(snapshot.blockers(target.describe(target.readOnlyTopics(List.of()))));
        others.removeIf(round::covers);
        for (String topic : others) {
            round.report()
                    .differs(
                            Deviation.STOPPED,
                            topic,
                            "The group offsets would pass the stopped or missing copy of topic '"
                                    + topic
                                    + "', and skip the work whose output it lacks.");
        }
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
            if (!schemasCaughtUp && isQuietFor(SCHEMAS_AFTER)) {
                Round round = newRound();
                job.status().schemas().catchUp(round, true);
                schemasCaughtUp = round.report().differences().isEmpty();
                if (!schemasCaughtUp) {
                    return listed(round.report().differences(), " ");
                }
            }
            if (!isQuietFor(quiet)) {
                return Optional.of(
                        "The source has not been without writes for "
                                + quiet.toSeconds()
                                + " s."
                                + listed(written, ", ")
                                        .map(names -> " The last ones went to " + names + ".")
                                        .orElse(""));
            }
            List<MirrorPartition> copies = runningCopies();
            return CutoverCheck.notFollowing(copies)
                    .or(() -> CutoverCheck.incomplete(copies, lastEnds))
                    .or(() -> checkBrokers(newRound()))
                    .or(this::commit);
        } catch (SourceException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private boolean isQuietFor(Duration time) {
        return job.target().nanoTime() - movedNanos >= time.toNanos();
    }

    private Round newRound() {
        return job.round(Round.Mode.APPLY, command.topics())
                .reportingTo(new Report(command.accepted()));
    }

    private static Optional<String> listed(List<String> items, String separator) {
        String first = items.stream().limit(LISTED_MAX).collect(Collectors.joining(separator));
        int more = items.size() - LISTED_MAX;
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(more > 0 ? first + " (and " + more + " more)" : first);
    }

    private void watchEnds() {
        Map<TopicPartition, Long> ends = sourceEnds();
        if (!ends.equals(lastEnds)) {
            Stream<String> grown =
                    ends.entrySet().stream()
                            .filter(end ->
                                    end.getValue()
                                            > lastEnds.getOrDefault(end.getKey(), Long.MAX_VALUE))
                            .map(end -> end.getKey().toString())
                            .sorted();
            written = Stream.concat(grown, written.stream()).distinct().toList();
            schemasCaughtUp = false;
            lastEnds = ends;
            movedNanos = job.target().nanoTime();
        }
    }

    private Map<TopicPartition, Long> sourceEnds() {
        return job.source()
                .endOffsets(
                        job.source().cluster().requireSourceOf(job.target().link()),
                        Target.partitionsOf(cutover.topics()));
    }

    private Optional<String> commit() {
        Round round = newRound();
        report = round.report();
        job.status().sync().allRules(round, false);
        new Effects(round).compareRules();
        syncRegistry(round);
        try {
            List<MirrorPartition> copies =
                    cutover.seal(MirroredTopic.State.PROMOTING, deadlineNanos);
            Optional<String> blocker =
                    CutoverCheck.notIn(MirrorPartition.State.SEALED, copies)
                            .or(() -> syncGroups(round, copies))
                            .or(() -> checkBrokers(round))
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
                .or(() -> CutoverCheck.awaitedBy(snapshot, copies))
                .ifPresentOrElse(
                        report::differs, () -> job.status().sync().groups(round, snapshot, copies));

        Set<TopicPartition> promoted =
                copies.stream().map(MirrorPartition::partition).collect(Collectors.toSet());
        for (SourceGroup group : snapshot.groups()) {
            if (group.share() && copies.stream().anyMatch(copy -> hasJobsLeft(group, copy))) {
                report.warn(
                        "Share group '"
                                + group.id()
                                + "' starts before the end of its topics, and may repeat finished"
                                + " jobs. Kafka stores its start offset late, even for a drained"
                                + " queue.");
            }
            if (group.active() && !Collections.disjoint(promoted, group.positions().keySet())) {
                report.warn(
                        "Group '"
                                + group.id()
                                + "' still has members on the source, and may repeat here what they"
                                + " read from now on.");
            }
        }
    }

    private static boolean hasJobsLeft(SourceGroup queue, MirrorPartition copy) {
        SourceGroup.Position start = queue.positions().get(copy.partition());
        return start != null && Math.max(0, start.offset()) < copy.endOffset();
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
