package io.kq.mirror.control;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.compare.Effects;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.GroupSync;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.mirror.sync.TopicSync;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a mirror with the source as it was when the command started. An active mirror is synced
 * first, so that traffic alone is no difference.
 *
 * @param named empty: all topics
 */
record Verification(Job job, List<String> named, List<String> accepted) {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    MirrorTask run() {
        Target target = job.target();
        MirrorLink link = target.link();
        boolean paused = link.state() == MirrorLink.State.PAUSED;
        job.task().report("Comparing the metadata");
        Report report = new Report(accepted);
        StaleBrokers stale =
                StaleBrokers.probe(job.round(Round.Mode.COMPARE, named), target.topics(named));
        stale.cutOff().ifPresent(why -> report.differs(Deviation.STALE, "", why));
        stale.unknown().ifPresent(report::unchecked);
        boolean syncs = !paused && stale.cutOff().isEmpty();
        Round round =
                job.round(syncs ? Round.Mode.APPLY : Round.Mode.COMPARE, named).reportingTo(report);
        if (!link.isFinished()) {
            job.status().sync().allRules(round, false);
            Effects effects = new Effects(round);
            effects.compareRules();
            job.status().schemas().all(round, false).ifPresent(effects::compareSchemas);
        } else {
            round.report()
                    .unchecked(
                            "Access, configs, positions and schemas, which are this cluster's own"
                                    + " since the cutover.");
        }
        new TopicSync(round).reportLateAdditions();
        List<MirrorPartition> comparable = new ArrayList<>();
        job.status()
                .sync()
                .holdingGroups(
                        round,
                        () ->
                                comparable.addAll(
                                        compareEndsAndGroups(
                                                round, paused ? Duration.ZERO : CATCH_UP_TIMEOUT)));
        List<MirrorPartition> trimmed = compareRecords(comparable, report);
        trimmed.forEach(one -> reportDeletedHere(one, report));
        String scope =
                target.topics(named).size()
                        + " topic(s) with "
                        + comparable.size()
                        + " partition(s)";
        String summary;
        if (!report.differences().isEmpty()) {
            summary = " differs from its source:";
        } else if (trimmed.isEmpty()) {
            summary = " equals its source in " + scope + ".";
        } else {
            summary = " has deleted records that its source has. The rest match in " + scope + ".";
        }
        return report.finished(job.subject() + summary, List.of());
    }

    /** After its cutover, a topic's deletions are the applications' own. */
    private static void reportDeletedHere(MirrorPartition one, Report report) {
        String what =
                one.partition() + ": " + one.detail() + " are deleted here, but not on the source.";
        if (one.state() == MirrorPartition.State.PROMOTED
                || one.state() == MirrorPartition.State.FAILED_OVER) {
            report.warn(what);
        } else {
            report.differs(Deviation.RETENTION, one.partition().topic(), what);
        }
    }

    /** Returns the partitions with the offset up to which both clusters have them. */
    private List<MirrorPartition> compareEndsAndGroups(Round round, Duration timeout) {
        Target target = job.target();
        GroupSnapshot snapshot = snapshot(round.whole());
        List<MirrorPartition> copies = new ArrayList<>();
        var _ =
                job.await(
                        job.deadline(timeout),
                        () -> {
                            copies.clear();
                            target.describe(target.readOnlyTopics(List.of())).stream()
                                    .map(job.status()::withSourceEnd)
                                    .forEach(copies::add);
                            // Waiting does not help a stopped copy.
                            return snapshot.awaited(
                                            copies.stream()
                                                    .filter(Verification::isRunning)
                                                    .toList())
                                    .map(copy -> copy.partition() + " is catching up.");
                        });
        Optional<String> awaited = CutoverCheck.awaitedBy(snapshot, copies);
        List<TopicImage> topics = target.topics(named);
        Map<TopicPartition, Long> ends =
                job.source().endOffsets(round.cluster(), Target.partitionsOf(topics));
        ends.putAll(snapshot.ends());
        List<MirrorPartition> comparable = new ArrayList<>();
        Stream.concat(copies.stream(), LinkStatus.cutOver(topics).stream())
                .filter(copy -> named.isEmpty() || named.contains(copy.partition().topic()))
                .forEach(copy ->
                        compareEnd(copy, ends.get(copy.partition()), round.report())
                                .ifPresent(comparable::add));
        if (!snapshot.groups().isEmpty()) {
            if (awaited.isEmpty()) {
                job.status().sync().groups(round.whole(), snapshot, copies);
                new Effects(round).comparePositions(snapshot);
            } else if (lacksRecords(round, snapshot, copies)) {
                round.report().differs("The group offsets are held back: " + awaited.get());
            } else {
                round.report()
                        .unchecked("The group offsets, which are held back: " + awaited.get());
            }
        }
        return comparable;
    }

    private static boolean isRunning(MirrorPartition copy) {
        return copy.state() != MirrorPartition.State.STOPPED;
    }

    /** False if only an open transaction or another topic holds the offsets back. */
    private static boolean lacksRecords(
            Round round, GroupSnapshot snapshot, List<MirrorPartition> copies) {
        return snapshot.blockers(copies).stream().anyMatch(round::covers)
                || copies.stream()
                        .filter(copy -> round.covers(copy.partition().topic()))
                        .anyMatch(copy ->
                                copy.endOffset()
                                        < snapshot.ends()
                                                .getOrDefault(copy.partition(), Long.MAX_VALUE));
    }

    /** Listing the groups needs every broker of the source. Comparing a partition does not. */
    private GroupSnapshot snapshot(Round round) {
        try {
            GroupSnapshot snapshot = job.status().sync().snapshot(round, false);
            new Effects(round).warnOfLeftovers(snapshot);
            return snapshot;
        } catch (SourceException e) {
            round.report().differs(e.getMessage());
            return new GroupSync(round).withEnds(List.of(), job.target().nanoTime());
        }
    }

    private static Optional<MirrorPartition> compareEnd(
            MirrorPartition copy, @Nullable Long sourceEnd, Report report) {
        if (copy.state() == MirrorPartition.State.STOPPED
                || copy.state() == MirrorPartition.State.UNAVAILABLE) {
            report.differs(copy.partition() + " is " + copy.state() + ". " + copy.detail());
            return Optional.empty();
        }
        if (sourceEnd == null) {
            report.differs(copy.partition() + " is missing or unavailable on the source.");
            return Optional.empty();
        }
        if (copy.endOffset() < sourceEnd) {
            report.differs(
                    (copy.partition()
                                    + ": the offsets "
                                    + copy.endOffset()
                                    + " to "
                                    + (sourceEnd - 1)
                                    + " are missing here. "
                                    + copy.detail())
                            .strip());
        }
        // Under traffic the copy is ahead of that end. The source must have those records too.
        return Optional.of(
                copy.withSourceEnd(
                        copy.state() == MirrorPartition.State.FAILED_OVER
                                ? Math.min(sourceEnd, copy.endOffset())
                                : copy.endOffset()));
    }

    /**
     * Each leader reads its own partitions, all at once. Returns those that have deleted records
     * that the source has.
     */
    private List<MirrorPartition> compareRecords(List<MirrorPartition> partitions, Report report) {
        Target target = job.target();
        List<MirrorPartition> trimmed = new ArrayList<>();
        MetadataImage image = target.image();
        Map<Integer, List<MirrorPartition>> running =
                new TreeMap<>(
                        partitions.stream()
                                .collect(
                                        Collectors.groupingBy(one ->
                                                image.topic(one.partition().topic())
                                                        .map(topic ->
                                                                topic.partitions()
                                                                        .get(
                                                                                one.partition()
                                                                                        .partition())
                                                                        .leader())
                                                        .orElse(PartitionImage.NO_LEADER))));
        UUID run = target.local().newRequestId();
        long total = size(partitions);
        job.task().report("Comparing the records", 0, total);
        while (!running.isEmpty()) {
            Map<Integer, CompletableFuture<MirrorTask>> polls = new TreeMap<>();
            running.forEach((node, led) ->
                    polls.put(node, target.leaders().compare(node, run, target.mirror(), led)));
            long left = 0;
            for (var poll : polls.entrySet()) {
                try {
                    MirrorTask task = target.await(poll.getValue());
                    task.differences().forEach(report::differs);
                    if (task.done()) {
                        trimmed.addAll(task.partitions());
                        running.remove(poll.getKey());
                    } else {
                        left += size(requireNonNull(running.get(poll.getKey()))) - task.completed();
                    }
                } catch (RejectedException e) {
                    running.remove(poll.getKey());
                    report.differs(
                            "The partitions on node "
                                    + poll.getKey()
                                    + " were not compared: "
                                    + e.getMessage());
                }
            }
            job.task().report("Comparing the records", total - left, total);
        }
        return trimmed;
    }

    private static long size(List<MirrorPartition> partitions) {
        return partitions.stream().mapToLong(MirrorPartition::sourceEndOffset).sum();
    }
}
