package io.kq.mirror.sync;

import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.runtime.Invariant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Orders the syncs of one mirror, which its background thread and commands both run. Any thread.
 */
public final class LinkSync {

    private final ExposureCheck exposure;
    private final ReentrantLock rulesLock = new ReentrantLock(true);
    private final ReentrantLock groupsLock = new ReentrantLock(true);

    /** When the snapshot that was applied last was taken. */
    private volatile OptionalLong appliedNanos = OptionalLong.empty();

    /** The same among those that covered all topics. */
    private volatile OptionalLong wholeNanos = OptionalLong.empty();

    public LinkSync(ExposureCheck exposure) {
        this.exposure = exposure;
    }

    /** The cheap part, with the configs of only some topics. */
    public void topicsAndAcls(Round round, Set<String> withConfigs) {
        locked(
                rulesLock,
                round,
                () -> {
                    TopicSync topics = new TopicSync(round);
                    round.attempt(
                            "The topics",
                            acls(round, Takeover.NONE, false)
                                    ? () -> syncTopics(round, withConfigs::contains, false)
                                    : () -> topics.syncConfigs(withConfigs::contains));
                });
    }

    /**
     * All but group offsets and schemas.
     *
     * @param reverse writable topics of the same name become copies, and entries are taken over
     * @return the copies that now have the source's configs
     */
    public Set<String> allRules(Round round, boolean reverse) {
        Takeover takeover = reverse ? Takeover.ofReverse(round.link().selection()) : Takeover.NONE;
        Set<String> current = new HashSet<>();
        locked(
                rulesLock,
                round,
                () -> {
                    TopicSync topics = new TopicSync(round);
                    if (acls(round, takeover, true)) {
                        round.attempt(
                                "The topics",
                                () -> current.addAll(syncTopics(round, name -> true, reverse)));
                        round.attempt("The topics", topics::reportUnreadable);
                    } else {
                        // Records keep arriving in the existing copies.
                        round.attempt(
                                "The topics",
                                () -> current.addAll(topics.syncConfigs(name -> true)));
                    }
                    round.part(Part.GROUP_CONFIGS, new GroupConfigSync(round, takeover)::sync);
                    round.part(Part.QUOTAS, new AccessSync(round, takeover)::quotas);
                    round.part(Part.USERS, new UserSync(round, takeover)::sync);
                });
        return current;
    }

    /**
     * The topics that may get a new copy. It reports the others, to which this cluster would give
     * wider access. A cluster that cannot store the operator's acceptance admits all.
     */
    public Set<String> admitted(Round round, List<String> topics) {
        Set<String> admitted = new HashSet<>(topics);
        if (round.mode() != Round.Mode.APPLY || !round.target().storesAccessDecisions()) {
            return admitted;
        }
        ExposureCheck.Exposed exposed = exposure.among(round, topics);
        if (!exposed.topics().isEmpty()) {
            round.report()
                    .differs(
                            "New topics wait, because this cluster could give wider access to them"
                                    + " than the source. Revoke that access here, or repeat 'kq"
                                    + " mirror create' with all its options, --replace and a"
                                    + " further --accept. The topics: "
                                    + String.join(", ", exposed.topics())
                                    + ".");
            exposed.differences().forEach(round.report()::differs);
            exposed.topics().forEach(admitted::remove);
        }
        return admitted;
    }

    /** Changes only the round's draft, and so needs no lock. */
    public static void previewAccess(Round round) {
        Invariant.check(round.mode() == Round.Mode.PREVIEW, "the round is not a preview");
        Takeover takeover =
                round.intent().reverse()
                        ? Takeover.ofReverse(round.link().selection())
                        : Takeover.NONE;
        var _ = acls(round, takeover, true);
        round.part(Part.USERS, new UserSync(round, takeover)::sync);
    }

    /**
     * Reads the source's offsets, then its partitions, and then their ends. The output of the work
     * that the offsets stand for may be in a partition that is newer than the round.
     */
    public GroupSnapshot snapshot(Round round, boolean stable) {
        long now = round.target().nanoTime();
        List<SourceGroup> groups = new GroupSync(round).read(stable);
        Round later =
                Round.begin(
                        round.target(), round.source(), round.mode(), List.copyOf(round.named()));
        if (later.link().state() == MirrorLink.State.ACTIVE) {
            TopicSync topics = new TopicSync(later);
            if (!topics.uncopied().isEmpty()) {
                topicsAndAcls(later, Set.of());
            }
            topics.noteUncopied();
        }
        return new GroupSync(later).withEnds(groups, now);
    }

    /** Applies a snapshot that the copies have reached, unless a later one has been applied. */
    public void groups(Round round, GroupSnapshot snapshot, List<MirrorPartition> copies) {
        Invariant.check(snapshot.isReached(copies), "group offsets would run ahead of the records");

        locked(
                groupsLock,
                round,
                () -> {
                    if (appliedNanos.isEmpty()
                            || snapshot.takenNanos() - appliedNanos.getAsLong() >= 0) {
                        new GroupSync(round).apply(snapshot, copies);
                        if (round.mode() == Round.Mode.APPLY) {
                            appliedNanos = OptionalLong.of(snapshot.takenNanos());
                            wholeNanos = round.named().isEmpty() ? appliedNanos : wholeNanos;
                        }
                    }
                });
    }

    /** Keeps other threads from applying a snapshot during {@code work}. */
    public void holdingGroups(Round round, Runnable work) {
        locked(groupsLock, round, work);
    }

    /** -1 if this controller has copied no offsets yet. */
    public long groupsAgeMillis(long nowNanos) {
        return wholeNanos.stream()
                .map(taken -> TimeUnit.NANOSECONDS.toMillis(nowNanos - taken))
                .findAny()
                .orElse(-1);
    }

    /** Returns whether topics may follow. None must be readable before its ACLs have arrived. */
    private static boolean acls(Round round, Takeover takeover, boolean withSubjects) {
        AtomicBoolean safe = new AtomicBoolean(round.skips(Part.ACLS));
        round.part(Part.ACLS, () -> safe.set(new AccessSync(round, takeover).acls(withSubjects)));
        if (safe.get() || round.mode() != Round.Mode.APPLY || !round.local().enforcesAcls()) {
            return true;
        }
        round.report()
                .differs("New topics and partitions wait until the ACLs are copied or skipped.");
        return false;
    }

    private Set<String> syncTopics(Round round, Predicate<String> withConfigs, boolean adopts) {
        TopicSync topics = new TopicSync(round);
        return topics.sync(withConfigs, admitted(round, topics.absent()), adopts);
    }

    private static void locked(ReentrantLock lock, Round round, Runnable work) {
        lock.lock();
        try {
            round.target().cancellation().check();
            work.run();
        } finally {
            lock.unlock();
        }
    }
}
