package io.kq.mirror.control;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.schemas.LateSchemas;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Report;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.mirror.MirroredTopic.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps that make topics writable. First they are sealed, so that no leader still appends the
 * source's records when their ends are read.
 *
 * @param named empty: the whole mirror
 */
record Cutover(Job job, List<String> named) {

    /** So many fit into one batch of the metadata log. */
    private static final int TOPICS_PER_CHANGE = 2_000;

    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(5);

    /** Those that are still read-only. */
    List<TopicImage> topics() {
        return job.target().readOnlyTopics(named);
    }

    List<MirrorPartition> copies() {
        return job.target().describe(topics());
    }

    /** Returns the copies once all are sealed, or as they are at the deadline. */
    List<MirrorPartition> seal(State state, long deadlineNanos) {
        List<MirrorPartition> copies = new ArrayList<>();
        var _ =
                job.await(
                        deadlineNanos,
                        () -> {
                            move(states().map(topic -> topic.in(state, List.of())).toList());
                            copies.clear();
                            copies.addAll(copies());
                            return CutoverCheck.notIn(MirrorPartition.State.SEALED, copies);
                        });
        return copies;
    }

    void unseal() {
        move(
                states().filter(topic -> topic.state() == State.PROMOTING)
                        .map(topic -> topic.in(State.MIRRORING, List.of()))
                        .toList());
    }

    private Stream<MirroredTopic> states() {
        return topics().stream().map(topic -> topic.mirror().orElseThrow());
    }

    /** Makes the topics writable whose partitions are all sealed, and waits for their leaders. */
    void open(State state, List<MirrorPartition> copies) {
        Map<String, List<Long>> ends = new HashMap<>();
        copies.stream()
                .filter(copy -> copy.state() == MirrorPartition.State.SEALED)
                .forEach(copy ->
                        ends.computeIfAbsent(copy.partition().topic(), topic -> new ArrayList<>())
                                .add(copy.endOffset()));
        List<TopicImage> ready =
                topics().stream()
                        .filter(topic ->
                                ends.getOrDefault(topic.name(), List.of()).size()
                                        == topic.partitions().size())
                        .toList();
        move(
                ready.stream()
                        .map(topic ->
                                topic.mirror()
                                        .orElseThrow()
                                        .in(state, requireNonNull(ends.get(topic.name()))))
                        .toList());
        var _ =
                job.await(
                        job.deadline(PROPAGATION_TIMEOUT),
                        () ->
                                CutoverCheck.notIn(
                                        MirrorPartition.State.PROMOTED,
                                        job.target().describe(ready)));
    }

    /** After the cutover of the whole mirror, new topics, ACLs and schemas are no longer copied. */
    void finish(MirrorLink.State state) {
        MirrorLink link = job.target().link();
        if (named.isEmpty()) {
            if (!link.isFinished()) {
                job.put(link.next(state));
            }
            job.status().schemas().release(job.target());
        }
    }

    private void move(List<MirroredTopic> topics) {
        for (int from = 0; from < topics.size(); from += TOPICS_PER_CHANGE) {
            job.target()
                    .submit(
                            new MirrorOperation.Move(
                                    topics.subList(
                                            from,
                                            Math.min(topics.size(), from + TOPICS_PER_CHANGE))));
        }
    }

    /** Needs no source. The leaders abort open transactions before they report a sealed log. */
    MirrorTask failOver(Duration timeout) {
        var _ = job.target().link();
        Report report = risks();
        List<MirrorPartition> copies = seal(State.FAILING_OVER, job.deadline(timeout));
        List<MirrorPartition> assessed = copies.stream().map(job.status()::withSourceEnd).toList();
        job.target().put(losses().notesFor(assessed));
        CleanupHolds holds = new CleanupHolds(job.target());
        holds.holdForFailover(topics());
        open(State.FAILED_OVER, copies);
        Optional<String> blocker = CutoverCheck.notIn(MirrorPartition.State.SEALED, copies);
        if (blocker.isPresent()) {
            throw Job.refusal(
                    topics().size()
                            + " topic(s) are still read-only, and any others are writable: "
                            + blocker.get()
                            + " Repeat the command when it is available.");
        }
        if (named.isEmpty() && !job.target().link().isFinished()) {
            new LateSchemas(job.target()).expect();
        }
        // Before the link changes, upon which the background may end the holds.
        report.warn(
                holds.notice(named.isEmpty())
                        .orElse(
                                "The topics' retention and compaction apply from now on, as they"
                                        + " were last copied. If the source has changed them"
                                        + " since, change them here at once."));
        job.status().schemas().lateNotice(job.target()).ifPresent(report::warn);
        finish(MirrorLink.State.FAILED_OVER);
        List<TopicImage> topics = job.target().topics(named);
        warnOfRepeatedWork(topics, report);
        return report.finished(
                "Failed over " + topics.size() + " topic(s).",
                LinkStatus.cutOver(topics).stream().map(losses()::recall).toList());
    }

    /** Runs last, so that an unavailable coordinator delays no writes. */
    private void warnOfRepeatedWork(List<TopicImage> topics, Report report) {
        try {
            List<String> groups =
                    job.target().local().groups().ids().stream()
                            .filter(Names.groups(job.target().link().selection()))
                            .toList();
            RepeatedWork.warnings(groups, topics.stream().map(TopicImage::name).toList())
                    .forEach(report::warn);
        } catch (RejectedException e) {
            report.warn(
                    "Repeat the command to list the groups whose state may be wrong: "
                            + e.getMessage());
        }
    }

    private Losses losses() {
        return new Losses(job.target().image().mirrors(), job.target().mirror());
    }

    /** What a failover may lose. */
    private Report risks() {
        Report report = new Report();
        if (!job.target().noted(MirrorNote.Kind.STOP).isEmpty()) {
            report.warn(
                    "Stopped partitions have held back the group offsets, unless their topics are"
                            + " excluded, or deleted on the source.");
        }
        if (!job.target().noted(MirrorNote.Kind.REGISTRY).isEmpty()
                && !(named.isEmpty() && new LateSchemas(job.target()).canBeCopied())) {
            report.warn(
                    "The source's newest schemas may be missing. Their ids are not assigned here,"
                            + " so 'kq schemas import' can add them later.");
        }
        report.warn(
                "Each partition lacks its LAG, and may lack what the source received in its last"
                        + " LAG-SECONDS. A transaction may be committed in only some of its"
                        + " partitions.");
        job.status()
                .staleSource()
                .ifPresent(why -> report.warn("The lag may be larger than shown. " + why));
        if (!job.target().noted(MirrorNote.Kind.REGISTRY).isEmpty()) {
            report.warn(
                    "If the source's registry was down or slow, a record may lack its schema if it"
                            + " has the id in a header or prefix that is not Confluent's.");
        }
        long ageMillis = job.status().sync().groupsAgeMillis(job.target().nanoTime());
        report.warn(
                (ageMillis < 0
                                ? "The group offsets are of an unknown age, or were never copied."
                                : "The group offsets are " + ageMillis / 1000 + " s old.")
                        + " Consumers repeat what they have read since. A group without offsets"
                        + " starts at its auto.offset.reset, and may skip records.");
        for (String topic : job.target().noted(MirrorNote.Kind.UNCOPIED)) {
            report.warn(
                    "Topic '"
                            + topic
                            + "' has partitions without a copy, which have held back the group"
                            + " offsets.");
        }
        job.target()
                .noted(MirrorNote.Kind.DEVIATION)
                .forEach(what -> report.warn("At the last comparison: " + what));
        return report;
    }
}
