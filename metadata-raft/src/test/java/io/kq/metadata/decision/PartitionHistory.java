package io.kq.metadata.decision;

import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.protocol.history.History;
import io.kq.protocol.history.HistoryMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * A random history of a partition with min ISR 1: writes, replication, retention, and clean and
 * unclean elections. Unlike a real replica, the model remembers the records that it has deleted.
 */
final class PartitionHistory {

    static final List<Integer> REPLICAS = List.of(0, 1, 2);

    /**
     * One replica's disk.
     *
     * @param epochs the leader epoch of every offset from 0, which identifies the record
     * @param saved the high watermark as of the last checkpoint
     * @param restartedAt where it last began as an empty log; it knows no epoch before that
     */
    record Log(
            List<Integer> epochs, int start, Knowledge saved, HistoryMark mark, int restartedAt) {

        static final Log BLANK = new Log(List.of(), 0, Knowledge.NONE, HistoryMark.NONE, 0);

        int end() {
            return epochs.size();
        }

        ReplicaReport report() {
            List<EpochStart> starts = new ArrayList<>();
            for (int offset = start; offset < end(); offset++) {
                if (offset == start || !epochs.get(offset).equals(epochs.get(offset - 1))) {
                    starts.add(new EpochStart(epochs.get(offset), offset));
                }
            }
            int lastEpoch = restartedAt == end() ? -1 : epochs.get(end() - 1);
            return new ReplicaReport(
                    true, start, end(), lastEpoch, starts, saved, Optional.of(mark));
        }

        Log marked(HistoryMark raised) {
            return new Log(epochs, start, saved, mark.and(raised), restartedAt);
        }
    }

    private final Random random;

    /** By replica, every state that its disk has had. */
    private final List<List<Log>> versions = new ArrayList<>();

    private final Set<Integer> isr = new TreeSet<>(REPLICAS);

    /** By replica, the last epoch in which it led or followed. */
    private final int[] activeIn = new int[REPLICAS.size()];

    private int leader;
    private int leaderEpoch;
    private int uncleanElectionEpoch;
    private int lateCommitEpoch;
    private List<Integer> committed = List.of();
    private int deletedTo;

    PartitionHistory(long seed) {
        random = new Random(seed);
        REPLICAS.forEach(_ -> versions.add(new ArrayList<>(List.of(Log.BLANK))));
        for (int steps = random.nextInt(80); steps > 0; steps--) {
            step(random.nextInt(REPLICAS.size()));
        }
    }

    Log log(int replica) {
        List<Log> all = versions.get(replica);
        return all.get(all.size() - 1);
    }

    List<Integer> isr() {
        return List.copyOf(isr);
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int uncleanElectionEpoch() {
        return uncleanElectionEpoch;
    }

    /** The epochs of the committed records, from offset 0. */
    List<Integer> committed() {
        return committed;
    }

    /** How many of the committed records this disk has, whether or not it knows that they are. */
    int committedOn(int replica) {
        return commonPrefix(log(replica).epochs(), committed);
    }

    int lateCommitEpoch() {
        return lateCommitEpoch;
    }

    /** Retention has deleted the committed records below this offset. */
    int deletedTo() {
        return deletedTo;
    }

    /** Replaces a disk with any earlier state of it, a blank one included. */
    void restore(int replica) {
        List<Log> all = versions.get(replica);
        all.add(all.get(random.nextInt(all.size())));
    }

    private void step(int replica) {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> append();
            case 3, 4, 5 -> replicate(replica);
            case 6 -> trim();
            case 7 -> isr.removeIf(member -> member == replica && member != leader);
            default -> elect(replica);
        }
    }

    private void append() {
        List<Integer> epochs = new ArrayList<>(log(leader).epochs());
        epochs.addAll(Collections.nCopies(1 + random.nextInt(6), leaderEpoch));
        write(leader, epochs, log(leader).start());
        commit();
    }

    private void replicate(int follower) {
        Log source = log(leader);
        int least = Math.max(source.start(), commonPrefix(log(follower).epochs(), source.epochs()));
        int end = random.nextBoolean() ? source.end() : random.nextInt(least, source.end() + 1);
        Log before = log(follower);
        boolean restarts =
                commonPrefix(before.epochs(), source.epochs())
                        < Math.max(source.start(), before.start());
        HistoryMark mark = restarts ? HistoryMark.NONE : before.mark();
        if (restarts || !new History(uncleanElectionEpoch).includes(mark)) {
            mark = mark.and(HistoryMark.following(leaderEpoch));
        }
        List<Integer> epochs = source.epochs().subList(0, end);
        if (end > committed.size() && epochs.get(end - 1) < leaderEpoch - 1) {
            mark = mark.and(HistoryMark.following(leaderEpoch));
        }
        int restartedAt = restarts ? source.start() : before.restartedAt();
        int start = restarts ? source.start() : Math.max(source.start(), before.start());
        add(follower, new Log(epochs, start, checkpoint(follower, end), mark, restartedAt));
        activeIn[follower] = leaderEpoch;
        if (end == source.end()) {
            isr.add(follower);
        }
        commit();
    }

    private void commit() {
        List<Integer> epochs = log(leader).epochs();
        int end =
                isr.stream()
                        .mapToInt(id -> activeIn[id] == leaderEpoch ? log(id).end() : 0)
                        .min()
                        .orElseThrow();
        committed = epochs.subList(0, Math.max(end, commonPrefix(committed, epochs)));
    }

    private void trim() {
        int start =
                random.nextBoolean()
                        ? committed.size()
                        : random.nextInt(deletedTo, committed.size() + 1);
        deletedTo = start;
        write(leader, log(leader).epochs(), Math.max(start, log(leader).start()));
    }

    private void elect(int replica) {
        leader = replica;
        leaderEpoch++;
        if (!isr.contains(replica)) {
            uncleanElectionEpoch = leaderEpoch;
            isr.clear();
            isr.add(replica);
            deletedTo = log(replica).start();
        }
        boolean missedAnEpoch = activeIn[replica] < leaderEpoch - 1;
        if (missedAnEpoch || !new History(uncleanElectionEpoch).includes(log(replica).mark())) {
            add(replica, log(replica).marked(HistoryMark.reaching(leaderEpoch)));
        }
        if (missedAnEpoch && uncleanElectionEpoch < leaderEpoch) {
            lateCommitEpoch = leaderEpoch;
        }
        activeIn[replica] = leaderEpoch;
        commit();
    }

    private void write(int replica, List<Integer> epochs, int start) {
        Log before = log(replica);
        Knowledge saved = checkpoint(replica, epochs.size());
        add(
                replica,
                new Log(List.copyOf(epochs), start, saved, before.mark(), before.restartedAt()));
    }

    /** The checkpoint is periodic, so it is often older than the log. */
    private Knowledge checkpoint(int replica, int end) {
        Knowledge known = new Knowledge(Math.min(committed.size(), end), leaderEpoch, List.of());
        return random.nextInt(3) == 0 ? known : log(replica).saved();
    }

    private void add(int replica, Log version) {
        versions.get(replica).add(version);
    }

    /** The replica deletes what the controller tells it to, before its election. */
    void deleteBefore(int replica, int start) {
        Log log = log(replica);
        add(replica, new Log(log.epochs(), start, log.saved(), log.mark(), log.restartedAt()));
    }

    /** Whether any leader has deleted this committed record, in whichever history. */
    boolean wasDeleted(int offset) {
        return versions.stream()
                .flatMap(List::stream)
                .anyMatch(log ->
                        log.start() > offset && commonPrefix(log.epochs(), committed) > offset);
    }

    static int commonPrefix(List<Integer> one, List<Integer> other) {
        int length = 0;
        while (length < Math.min(one.size(), other.size())
                && one.get(length).equals(other.get(length))) {
            length++;
        }
        return length;
    }
}
