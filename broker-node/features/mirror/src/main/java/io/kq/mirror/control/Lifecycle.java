package io.kq.mirror.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.compare.Effects;
import io.kq.mirror.schemas.LateSchemas;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.CopiedEntries;
import io.kq.mirror.sync.GroupSync;
import io.kq.mirror.sync.Intent;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.mirror.sync.TopicSync;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Creates, pauses, resumes, resyncs and deletes a mirror. */
record Lifecycle(Job job) {

    MirrorTask create(MirrorCommand.Create command) {
        Target target = job.target();
        Names.check(command.selection());
        Capability.MIRRORS.require(target.image().cluster().metadataVersion(), "Mirroring");
        Intent intent = Admission.intentOf(command, target);
        job.task().report("Reading the source");
        SourceCluster cluster = job.source().cluster();
        if (cluster.id().equals(target.image().cluster().id())) {
            throw Job.refusal(job.source().file() + " leads to this cluster itself.");
        }
        MirrorLink link = wanted(command, cluster);
        boolean preview = command.validateOnly();

        Round round =
                Round.of(
                                target,
                                job.source(),
                                link,
                                cluster,
                                preview ? Round.Mode.PREVIEW : Round.Mode.APPLY,
                                List.of())
                        .intending(intent);
        if (command.reverse() && !command.replace()) {
            requireFormerSource(round);
        }
        Admission.requireNoExposure(round);
        job.status().schemas().holdingFirstRead(() -> start(round, command.reverse()));
        if (command.reverse() && !preview && !round.report().differences().isEmpty()) {
            round.report()
                    .warn(
                            "Remove the causes, and repeat the command with --replace. The periodic"
                                    + " sync does not take over this cluster's topics, ACLs and"
                                    + " users.");
        }
        warnOfEffects(round);
        List<SourceCluster.Topic> topics = new TopicSync(round).selected();
        if (topics.isEmpty()) {
            round.report()
                    .warn(
                            "No topic matches. The source hides those that the mirror may not"
                                    + " describe.");
        }
        int partitionCount = topics.stream().mapToInt(SourceCluster.Topic::partitionCount).sum();
        return round.report()
                .finished(
                        job.subject()
                                + (preview ? " would copy " : " copies ")
                                + topics.size()
                                + " topic(s) with "
                                + partitionCount
                                + " partition(s)"
                                + (round.report().differences().isEmpty() ? "." : ", except:"),
                        List.of());
    }

    private void start(Round round, boolean reverse) {
        if (round.mode() == Round.Mode.APPLY) {
            job.put(round.link());
            Admission.store(round);
        }
        job.status().sync().allRules(round, reverse);
        job.status().schemas().all(round, reverse);
        try {
            var _ = new GroupSync(round).read(false);
        } catch (SourceException e) {
            round.report().differs(e.getMessage());
        }
    }

    /** What will block a promotion, although it does not keep anything from being copied. */
    private void warnOfEffects(Round round) {
        Report effects = new Report();
        new Effects(round.reportingTo(effects)).compareRules();
        round.report().addAsRemarks(effects);
        for (String topic : new TopicSync(round).excludedCopies()) {
            round.report()
                    .warn(
                            "Topic '"
                                    + topic
                                    + "' is excluded, but its copy continues, and a promotion waits"
                                    + " for it. Delete it here, or keep it with 'kq mirror failover"
                                    + " "
                                    + job.target().mirror()
                                    + " --topic "
                                    + topic
                                    + "'.");
        }
    }

    /** On the other cluster, a reverse would make the topics in use read-only. */
    private static void requireFormerSource(Round round) {
        Optional<String> moved = new TopicSync(round).movedHere();
        if (moved.isPresent()) {
            throw Job.refusal(
                    "Topic '"
                            + moved.get()
                            + "' has moved from cluster "
                            + round.cluster().id()
                            + " to this one, and would become read-only here. Reverse only on"
                            + " the cluster that the applications do not use. If that is this"
                            + " one, as after a drill, add --replace.");
        }
    }

    private MirrorLink wanted(MirrorCommand.Create command, SourceCluster cluster) {
        // From the request's id, so that the next controller recognizes a repetition.
        long salt =
                MirrorLink.saltOf(
                        UUID.nameUUIDFromBytes(job.id().toString().getBytes(UTF_8))
                                .getLeastSignificantBits());
        String name = job.target().mirror();
        Optional<MirrorLink> existing = job.target().image().mirrors().link(name);
        if (existing.isEmpty()) {
            return new MirrorLink(
                    name, cluster.id(), salt, command.selection(), MirrorLink.State.ACTIVE, 0);
        }
        if (existing.get().salt() != salt && !command.replace()) {
            throw new RejectedException(
                    ErrorCode.ALREADY_EXISTS,
                    job.subject() + " already exists. --replace changes its filters.");
        }
        MirrorLink link = job.unfinishedLink();
        var _ = cluster.requireSourceOf(link);
        if (link.selection().keepDeleted() != command.selection().keepDeleted()) {
            throw Job.refusal("--keep-deleted cannot be changed.");
        }
        return link.next(link.state(), command.selection());
    }

    MirrorTask pause() {
        job.put(job.unfinishedLink().next(MirrorLink.State.PAUSED));
        // A leader that has reported appends nothing more.
        var _ = job.target().describe(job.target().readOnlyTopics(List.of()));
        return MirrorTask.finished(job.subject() + " is paused.");
    }

    MirrorTask resume(MirrorCommand.Resume command) {
        Target target = job.target();
        List<String> accepted = unconfirmed();
        if (target.link().isFinished()
                && !accepted.isEmpty()
                && command.bytesPerSecond().isEmpty()) {
            return stopWaiting(accepted);
        }
        MirrorLink link = job.unfinishedLink();
        MirrorSelection selection =
                link.selection()
                        .withRate(
                                command.bytesPerSecond().orElse(link.selection().bytesPerSecond()));
        Names.check(selection);
        target.forget(MirrorNote.Kind.STOP, target.noted(MirrorNote.Kind.STOP));
        target.forget(MirrorNote.Kind.GAP, target.noted(MirrorNote.Kind.GAP));
        job.put(link.next(MirrorLink.State.ACTIVE, selection));
        new Cutover(job, List.of()).unseal();
        new Fence(job).remove();
        return MirrorTask.finished(job.subject() + " is active.");
    }

    /** What it means to stop waiting for the source after a failover; empty if nothing waits. */
    private List<String> unconfirmed() {
        List<String> effects = new ArrayList<>();
        int held = new CleanupHolds(job.target()).failedOver().size();
        if (held > 0) {
            effects.add(
                    "Retention and compaction now apply to "
                            + held
                            + " topic(s) whose configs the source has not confirmed since their"
                            + " failover.");
        }
        if (new LateSchemas(job.target()).areExpected()) {
            effects.add(
                    "The source's newest schemas may be missing. 'kq schemas import' can add"
                            + " them.");
        }
        return effects;
    }

    private MirrorTask stopWaiting(List<String> effects) {
        Target target = job.target();
        new CleanupHolds(target).endFailedOver();
        new LateSchemas(target).stopExpecting();
        Report report = new Report();
        effects.forEach(report::warn);
        return report.finished(job.subject() + " no longer waits for its source.", List.of());
    }

    MirrorTask resync(MirrorCommand.Resync command) {
        if (command.topics().isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "A resync needs the names of its topics.");
        }
        Round round = job.round(Round.Mode.APPLY, command.topics());
        List<TopicImage> topics = job.target().topics(command.topics());
        Optional<String> stale = StaleBrokers.probe(round, topics).cutOff();
        if (stale.isPresent()) {
            throw Job.refusal(stale.get() + " The copies may have those too, and are kept.");
        }
        List<String> recreated = new TopicSync(round).recreatedOnSource(topics);
        if (!job.status().sync().admitted(round, recreated).containsAll(recreated)) {
            throw Job.refusal(String.join(" ", round.report().differences()));
        }
        topics.forEach(new TopicSync(round)::recreate);
        if (!round.report().differences().isEmpty()) {
            throw Job.refusal(round.report().differences().get(0));
        }
        return round.report()
                .finished(
                        job.subject() + " copies " + topics.size() + " topic(s) again.", List.of());
    }

    MirrorTask delete(MirrorCommand.Delete command) {
        Target target = job.target();
        MirrorLink link = target.link();
        int readOnly = target.readOnlyTopics(List.of()).size();
        if (readOnly > 0 && !command.deleteTopics()) {
            throw Job.refusal(
                    job.subject()
                            + " has "
                            + readOnly
                            + " read-only topic(s). Promote them or fail over first, or add"
                            + " --delete-topics.");
        }
        Report report = new Report();
        if (!command.force()) {
            Optional<String> unchecked = refreshLateWrites(report);
            requireNoLateWrites();
            if (unchecked.isPresent()) {
                throw Job.refusal(
                        "Cannot check the source for late writes: "
                                + unchecked.get()
                                + " Repeat the command when it is available. If it is retired, add"
                                + " --force.");
            }
        }
        unconfirmed().forEach(report::warn);
        for (MirrorPartition one : job.status().lateWrites()) {
            report.warn(
                    "Only the source has the records of "
                            + one.partition()
                            + " from offset "
                            + one.endOffset()
                            + ".");
        }
        try {
            new Fence(job).remove();
        } catch (SourceException e) {
            report.warn(
                    "The fence of an unfinished promotion stays on the source: " + e.getMessage());
        }
        if (!link.isFinished()) {
            job.put(link.next(MirrorLink.State.PAUSED));
        }
        // After the whole mirror's cutover, what it has copied is this cluster's own.
        boolean discarded =
                command.deleteTopics() || target.noted(MirrorNote.Kind.CUTOVER).isEmpty();
        Optional<CopiedEntries> copied =
                discarded && !link.isFinished()
                        ? Optional.of(CopiedEntries.beforeDeletion(target))
                        : Optional.empty();
        releaseTopics(command.deleteTopics());
        copied.ifPresent(entries -> entries.delete(report));
        job.status().schemas().release(target);
        job.put(target.link().next(MirrorLink.State.DELETED));
        return report.finished(job.subject() + " is deleted.", List.of());
    }

    private void releaseTopics(boolean deleteCopies) {
        Target target = job.target();
        for (TopicImage topic : target.topics()) {
            if (topic.isReadOnly() && deleteCopies) {
                target.local().deleteTopic(topic);
            } else {
                target.submit(
                        new MirrorOperation.Move(
                                List.of(topic.mirror().orElseThrow().withoutMirror())));
            }
        }
    }

    /**
     * Looks again, because only an earlier controller may have seen them.
     *
     * @return why there may be late writes that it has not found
     */
    private Optional<String> refreshLateWrites(Report report) {
        List<TopicImage> promoted =
                job.target().topics().stream()
                        .filter(topic ->
                                topic.mirror().orElseThrow().state()
                                        == MirroredTopic.State.PROMOTED)
                        .toList();
        if (promoted.isEmpty() && job.target().link().state() != MirrorLink.State.PROMOTED) {
            refreshAfterFailover(report);
            return Optional.empty();
        }
        try {
            Round round = job.round(Round.Mode.COMPARE, List.of());
            StaleBrokers stale = StaleBrokers.probe(round, promoted);
            // Needing --force for every deletion would also override the late writes that it finds.
            stale.unknown().ifPresent(report::warn);
            Set<TopicPartition> unread = job.status().watchLateWrites(round).unread();
            if (!unread.isEmpty()) {
                return Optional.of(
                        unread.size()
                                + " partition(s), such as "
                                + Collections.min(unread)
                                + ", are unavailable there.");
            }
            return stale.cutOff().or(stale::unreachable);
        } catch (SourceException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The source is usually gone, so a failure to read it does not block the deletion. */
    private void refreshAfterFailover(Report report) {
        if (job.target().topics().stream().allMatch(TopicImage::isReadOnly)) {
            return;
        }
        try {
            var _ = job.status().watchLateWrites(job.round(Round.Mode.COMPARE, List.of()));
        } catch (SourceException | RejectedException e) {
            report.warn("The source was not checked for late writes: " + e.getMessage());
        }
    }

    /** Only the mirror shows where they start. */
    private void requireNoLateWrites() {
        List<MirrorPartition> late = job.status().lateWrites();
        if (!late.isEmpty()) {
            MirrorPartition first = late.get(0);
            throw Job.refusal(
                    String.format(
                            Locale.ROOT,
                            "The source has got records in %d partition(s) since the last copy; 'kq"
                                + " mirror describe %s' lists them. Read them with a consumer of"
                                + " the source, for example 'kafka-console-consumer.sh --topic %s"
                                + " --partition %d --offset %d', and produce them here. Then add"
                                + " --force.",
                            late.size(),
                            job.target().mirror(),
                            first.partition().topic(),
                            first.partition().partition(),
                            first.endOffset()));
        }
    }
}
