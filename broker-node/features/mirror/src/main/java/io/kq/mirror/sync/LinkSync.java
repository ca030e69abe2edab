package io.kq.mirror.sync;

import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Orders the syncs of one mirror, which its background thread and commands both run. Any thread.
 */
public final class LinkSync {

    private final ReentrantLock rulesLock = new ReentrantLock(true);
    private final ReentrantLock groupsLock = new ReentrantLock(true);

    /** When the snapshot that was applied last was taken. */
    private volatile OptionalLong appliedNanos = OptionalLong.empty();

    /** The same among those that covered all topics. */
    private volatile OptionalLong wholeNanos = OptionalLong.empty();

    /** The cheap part. */
    public void topicsAndAcls(Round round) {
        locked(rulesLock, round, () -> aclsThenTopics(round, false, false));
    }

    /**
     * All but group offsets. With {@code adopts}, writable topics of the same name become copies.
     */
    public void allRules(Round round, boolean adopts) {
        locked(
                rulesLock,
                round,
                () -> {
                    aclsThenTopics(round, true, adopts);
                    round.attempt("The group configs", new GroupConfigSync(round)::sync);
                    round.part(Part.QUOTAS, new AccessSync(round)::quotas);
                    round.part(Part.USERS, new UserSync(round)::sync);
                    round.part(Part.SCHEMAS, new SchemaSync(round)::sync);
                });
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
                topicsAndAcls(later);
            }
            topics.noteUncopied();
        }
        return new GroupSync(later).withEnds(groups, now);
    }

    /** Applies a snapshot that the copies have reached, unless a later one has been applied. */
    public void groups(Round round, GroupSnapshot snapshot, List<MirrorPartition> copies) {
        Invariant.check(
                snapshot.awaited(copies).isEmpty(), "group offsets would run ahead of the records");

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

    /** A new topic must not be readable here before the ACLs that protect it have arrived. */
    private static void aclsThenTopics(Round round, boolean allConfigs, boolean adopts) {
        AtomicBoolean safe =
                new AtomicBoolean(round.link().selection().skipped().contains(Part.ACLS));
        round.part(Part.ACLS, () -> safe.set(new AccessSync(round).acls()));
        if (safe.get()
                || round.mode() != Round.Mode.APPLY
                || !round.target().host().requests().security().acls().isEnforced()) {
            round.attempt("The topics", () -> new TopicSync(round).sync(allConfigs, adopts));
        } else {
            round.report()
                    .differs(
                            "New topics and partitions wait until the ACLs are copied or skipped.");
        }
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
