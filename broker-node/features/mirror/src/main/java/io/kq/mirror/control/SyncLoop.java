package io.kq.mirror.control;

import static java.util.Objects.requireNonNull;

import io.kq.broker.health.Finding;
import io.kq.broker.health.MirrorFindings;
import io.kq.metadata.image.MirrorsImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.schemas.LateSchemas;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.ConfigWatermarks;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.mirror.sync.TopicSync;
import io.kq.mirror.work.Worker;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic sync of one generation of a mirror. It also stores stops, and finds what health
 * shows.
 */
final class SyncLoop implements Worker.Loop {

    private static final Logger LOG = LoggerFactory.getLogger(SyncLoop.class);

    private static final int ROUNDS_PER_FULL_SYNC = 6;

    private final Target target;
    private final MirrorLink link;
    private final LinkStatus status;
    private final RemoteCluster source;
    private final ConfigWatermarks configs;
    private final CleanupHolds holds;
    private final long startedNanos;

    /** Kept until the copies reach it: under traffic they would never reach the newest one. */
    private @Nullable GroupSnapshot pending;

    private List<String> problems = List.of();
    private long roundCount;

    /** Since when a failover's configs or schemas have been unconfirmed. */
    private OptionalLong unconfirmedNanos = OptionalLong.empty();

    SyncLoop(Target target, MirrorLink link, LinkStatus status) {
        this.target = target;
        this.link = link;
        this.status = status;
        this.source = target.openSource();
        this.configs = new ConfigWatermarks(target);
        this.holds = new CleanupHolds(target);
        this.startedNanos = target.nanoTime();
    }

    @Override
    public Duration step() {
        List<String> found;
        try {
            List<TopicImage> topics = target.readOnlyTopics(List.of());
            List<MirrorPartition> copies = target.describe(topics);
            storeStops(topics, copies);
            holds.forgetEnded();
            found = sync(configs.observe(topics, copies));
        } catch (SourceException | RejectedException e) {
            source.close();
            found = List.of(String.valueOf(e.getMessage()));
        }
        target.cancellation().check();
        if (!found.isEmpty() && problems.isEmpty()) {
            LOG.warn(
                    "Failed to sync a mirror, retrying mirror={} problems={} first={}",
                    link.name(),
                    found.size(),
                    found.get(0));
        }
        // One failed round is usual during an election on either side.
        List<String> shown = new ArrayList<>(problems.isEmpty() ? List.of() : found);
        problems = found;
        List<Finding> findings = new ArrayList<>(failoverFindings());
        // An active mirror's problems are a finding at once.
        if (link.isFinished() || !findings.isEmpty()) {
            holds.notice(link.isFinished()).ifPresent(shown::add);
            status.schemas().lateNotice(target).ifPresent(shown::add);
        }
        status.setProblems(List.copyOf(shown));
        findings.addAll(
                MirrorFindings.of(
                        target.await(
                                status.describe(
                                        link,
                                        target.image(),
                                        target.local().clock(),
                                        target.leaders())),
                        Duration.ofNanos(target.nanoTime() - startedNanos),
                        status.lateWrites().size()));
        status.setFindings(List.copyOf(findings));
        return target.local().syncInterval();
    }

    private List<Finding> failoverFindings() {
        int held = holds.failedOver().size();
        boolean awaitsSchemas = new LateSchemas(target).areExpected();
        long now = target.nanoTime();
        long since = unconfirmedNanos.orElse(now);
        unconfirmedNanos =
                held > 0 || awaitsSchemas ? OptionalLong.of(since) : OptionalLong.empty();
        return MirrorFindings.ofFailover(
                link.name(), held, awaitsSchemas, Duration.ofNanos(now - since));
    }

    private List<String> sync(Set<String> grown) {
        if (link.isFinished()) {
            status.deviations().end();
            status.schemas().release(target);
        }
        if (!isCurrent()) {
            return List.of();
        }
        if (link.state() == MirrorLink.State.PAUSED) {
            return List.of();
        }
        if (link.state() == MirrorLink.State.FAILED_OVER) {
            return watchFormerSource();
        }
        Round round = Round.begin(target, source, Round.Mode.APPLY, List.of());
        boolean full = !link.isFinished() && roundCount++ % ROUNDS_PER_FULL_SYNC == 0;
        // The source would log each denied probe of a mirror that has no rights on the cluster.
        boolean probes = full || !problems.isEmpty() || !round.skips(Part.ACLS);
        if (probes && !status.isSourceCurrent(round)) {
            return syncFromStaleSource(round);
        }
        if (!link.isFinished()) {
            if (full || !problems.isEmpty()) {
                Set<String> current = status.sync().allRules(round, false);
                holds.followSourceStarts(round);
                if (full) {
                    configs.confirm(current);
                }
            } else {
                status.sync().topicsAndAcls(round, grown);
            }
            status.schemas().reportProblems(round);
            if (full) {
                status.deviations().compare(round);
            }
        }
        new TopicSync(round).reportLateAdditions();
        status.watchLateWrites(round);
        syncGroups(round);
        holds.review(round);
        MirrorsImage mirrors = target.image().mirrors();
        target.noted(MirrorNote.Kind.GAP)
                .forEach(partition ->
                        round.report()
                                .differs(
                                        partition
                                                + ": "
                                                + mirrors.note(
                                                                link.name(),
                                                                MirrorNote.Kind.GAP,
                                                                partition)
                                                        .orElse("")
                                                + " 'kq mirror resume' clears this."));
        return round.report().differences();
    }

    /** Its ACLs and configs may undo newer ones. Its offsets can only repeat work. */
    private List<String> syncFromStaleSource(Round round) {
        try {
            syncGroups(round);
        } catch (SourceException e) {
            source.close();
            round.report().differs(e.getMessage());
        }
        return round.report().differences();
    }

    /** It may be gone for good, which is no problem. */
    private List<String> watchFormerSource() {
        try {
            Round round = Round.begin(target, source, Round.Mode.COMPARE, List.of());
            status.watchLateWrites(round);
            if (!holds.failedOver().isEmpty() && status.isSourceCurrent(round)) {
                holds.review(round);
            }
            return round.report().differences();
        } catch (SourceException e) {
            source.close();
            LOG.debug(
                    "Failed to read a former source mirror={} reason={}",
                    link.name(),
                    e.getMessage());
            return List.of();
        }
    }

    private boolean isCurrent() {
        return target.image().mirrors().link(link.name()).equals(Optional.of(link));
    }

    private void syncGroups(Round round) {
        GroupSnapshot newest = status.sync().snapshot(round, false);
        status.setSourceEnds(newest);
        List<MirrorPartition> copies =
                target.describe(target.readOnlyTopics(List.of())).stream()
                        .map(status::withSourceEnd)
                        .toList();
        if (!newest.groups().isEmpty() && !newest.blockers(copies).isEmpty()) {
            round.report()
                    .differs(
                            "The group offsets are held back: "
                                    + CutoverCheck.awaitedBy(newest, copies).orElseThrow());
        }
        if (newest.isReached(copies)) {
            pending = null;
            status.sync().groups(round, newest, copies);
        } else if (pending == null || !newest.continues(pending)) {
            pending = newest;
        } else if (pending.isReached(copies)) {
            status.sync().groups(round, pending, copies);
            pending = newest;
        }
    }

    /**
     * The next leader might find nothing wrong, once the source has deleted the records that
     * differ.
     */
    private void storeStops(List<TopicImage> topics, List<MirrorPartition> copies) {
        Map<String, UUID> ids =
                topics.stream().collect(Collectors.toMap(TopicImage::name, TopicImage::id));
        Set<String> stored = target.noted(MirrorNote.Kind.STOP);
        Set<String> matched = target.noted(MirrorNote.Kind.MATCHED);
        List<MirrorNote> notes = new ArrayList<>();
        for (MirrorPartition one : copies) {
            TopicIdPartition id =
                    new TopicIdPartition(
                            requireNonNull(ids.get(one.partition().topic())),
                            one.partition().partition());
            boolean keeps =
                    link.selection().keepDeleted() && one.state() == MirrorPartition.State.COPYING;
            if (!matched.remove(MirrorNotes.matched(id).text()) && keeps) {
                notes.add(MirrorNotes.matched(id).note(link.name(), true));
            }
            if (!stored.remove(MirrorNotes.stop(id).text())
                    && one.state() == MirrorPartition.State.STOPPED) {
                notes.add(MirrorNotes.stop(id).note(link.name(), one.detail()));
            } else if (keeps && !one.detail().isEmpty()) {
                notes.add(MirrorNotes.gap(one.partition()).note(link.name(), one.detail()));
            }
        }
        if (isCurrent()) {
            target.put(notes);
            target.forget(MirrorNote.Kind.STOP, stored);
            target.forget(MirrorNote.Kind.MATCHED, matched);
        }
    }

    @Override
    public void end() {
        source.close();
    }
}
