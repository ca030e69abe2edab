package io.kq.broker.continuity;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.continuity.core.VoterStatus.Progress;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Voters with one Raft group under load: a leader appends an entry at each step. */
final class SimulatedVoters {

    private static final Duration STEP = Duration.ofMillis(200);

    final RandomSource random;
    final List<SimulatedVoter> voters = new ArrayList<>();

    /** Set once a leader lacks an entry that was committed. */
    boolean lostEntries;

    /** A voter that votes and receives no entries; -1: none. */
    int lagging = -1;

    /** {@code metadata.peers} of the voters that start from now on. */
    List<Peer> configured = List.of();

    private final ManualClock clock = new ManualClock();
    private List<Integer> committed = List.of();
    private @Nullable SimulatedVoter leader;
    private int term;

    SimulatedVoters(int count, long seed) {
        random = RandomSource.seeded(seed);
        List<Voter> all = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            HostPort address = new HostPort("node" + id, 1);
            all.add(new Voter(id, new UUID(1, id), address, address));
        }
        for (Voter voter : all) {
            DirectoryIdentity disk = DirectoryIdentity.fresh(voter.nodeId(), voter.directoryId());
            voters.add(new SimulatedVoter(disk.in("cluster", all, 0), clock));
        }
    }

    SimulatedVoter voter(int id) {
        return voters.get(id);
    }

    void start(int... ids) {
        IntStream.of(ids).forEach(id -> start(id, false));
    }

    void start(int id, boolean allowRollback) {
        voter(id)
                .start(
                        new ContinuityGuard.Config(configured, allowRollback, random.nextLong()),
                        (peer, status) ->
                                peer.address().port() == 1
                                        ? voter(peer.nodeId()).receive(status)
                                        : CompletableFuture.failedFuture(new ConnectException()));
    }

    void startAll() {
        start(IntStream.range(0, voters.size()).filter(id -> !voter(id).isUp()).toArray());
    }

    void kill(int... ids) {
        IntStream.of(ids).forEach(id -> voter(id).kill());
        if (leader != null && !leader.isUp()) {
            leader = null;
        }
    }

    List<Integer> voting() {
        return IntStream.range(0, voters.size())
                .filter(id -> voter(id).isVoting())
                .boxed()
                .toList();
    }

    int majority() {
        return voters.size() / 2 + 1;
    }

    void runSeconds(int seconds) {
        for (long i = Duration.ofSeconds(seconds).dividedBy(STEP); i > 0; i--) {
            step();
        }
    }

    void step() {
        voters.forEach(SimulatedVoter::turn);
        List<SimulatedVoter> voting = voters.stream().filter(SimulatedVoter::isVoting).toList();
        if (voting.size() < majority()) {
            leader = null;
            voting.forEach(v -> v.progress = new Progress(-1, v.progress.committedIndex()));
        } else {
            replicate(leader == null ? elect(voting) : leader, voting);
        }
        clock.advance(STEP);
    }

    /** The worst that Raft allows: the least up-to-date voter that a majority would vote for. */
    private SimulatedVoter elect(List<SimulatedVoter> voting) {
        Comparator<List<Integer>> upToDate =
                Comparator.<List<Integer>>comparingInt(
                                log -> log.isEmpty() ? 0 : log.get(log.size() - 1))
                        .thenComparingInt(List::size);
        SimulatedVoter elected =
                voting.stream()
                        .sorted(Comparator.comparing(voter -> voter.volume.log(), upToDate))
                        .toList()
                        .get(majority() - 1);
        List<Integer> log = elected.volume.log();
        lostEntries |=
                log.size() < committed.size()
                        || !log.subList(0, committed.size()).equals(committed);
        term++;
        leader = elected;
        return elected;
    }

    private void replicate(SimulatedVoter from, List<SimulatedVoter> voting) {
        List<Integer> log = new ArrayList<>(from.volume.log());
        log.add(term);
        List<SimulatedVoter> reached =
                voting.stream()
                        .filter(voter -> voter.equals(from) || voter.identity.nodeId() != lagging)
                        .toList();
        reached.forEach(voter -> voter.setLog(log));
        if (reached.size() >= majority()) {
            committed = log;
            reached.forEach(v -> v.progress = new Progress(from.identity.nodeId(), log.size()));
        }
    }
}
