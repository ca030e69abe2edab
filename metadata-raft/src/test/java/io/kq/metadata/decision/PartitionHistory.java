package io.kq.metadata.decision;

import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
     */
    record Log(List<Integer> epochs, int start, Knowledge saved) {

        static final Log BLANK = new Log(List.of(), 0, Knowledge.NONE);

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
            int lastEpoch = start == end() ? -1 : epochs.get(end() - 1);
            return new ReplicaReport(true, start, end(), lastEpoch, starts, saved);
        }
    }

    private final Random random;

    /** By replica, every state that its disk has had. */
    private final List<List<Log>> versions = new ArrayList<>();

    private final Set<Integer> isr = new TreeSet<>(REPLICAS);
    private int leader;
    private int leaderEpoch;
    private int uncleanElectionEpoch;
    private List<Integer> committed = List.of();
    private int deletedTo;

    PartitionHistory(long seed) {
        random = new Random(seed);
        REPLICAS.forEach(unused -> versions.add(new ArrayList<>(List.of(Log.BLANK))));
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
        write(follower, source.epochs().subList(0, end), source.start());
        if (end == source.end()) {
            isr.add(follower);
        }
        commit();
    }

    private void commit() {
        List<Integer> epochs = log(leader).epochs();
        int end =
                isr.stream()
                        .mapToInt(id -> commonPrefix(log(id).epochs(), epochs))
                        .min()
                        .orElseThrow();
        committed = epochs.subList(0, end);
    }

    private void trim() {
        int start =
                random.nextBoolean()
                        ? committed.size()
                        : random.nextInt(deletedTo, committed.size() + 1);
        deletedTo = start;
        write(leader, log(leader).epochs(), start);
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
        commit();
    }

    /** The checkpoint is periodic, so it is often older than the log. */
    private void write(int replica, List<Integer> epochs, int start) {
        Knowledge known =
                new Knowledge(Math.min(committed.size(), epochs.size()), leaderEpoch, List.of());
        Knowledge saved = random.nextInt(3) == 0 ? known : log(replica).saved();
        versions.get(replica).add(new Log(List.copyOf(epochs), start, saved));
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
