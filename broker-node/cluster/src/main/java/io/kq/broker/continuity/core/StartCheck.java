package io.kq.broker.continuity.core;

import io.kq.broker.continuity.core.Verdict.Kind;
import io.kq.broker.continuity.core.VoterStatus.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether a voter may start Raft, from what the other nodes have reported. One for each
 * start; time is passed in.
 */
public final class StartCheck {

    /** For the last voters of a cluster that starts as a whole: each may be the only witness. */
    static final Duration GRACE = Duration.ofSeconds(2);

    /** The same before an override, which gives up whatever only the absent voters have. */
    static final Duration OVERRIDE_GRACE = Duration.ofSeconds(10);

    /** A node that has been silent for this long is absent. */
    static final Duration REPORT_LIFETIME = Duration.ofSeconds(5);

    private final Map<Integer, VoterStatus> reports = new TreeMap<>();
    private final Map<Integer, Long> heardNanos = new TreeMap<>();
    private final RecoveryPoint recovery = new RecoveryPoint();

    /** When a node last appeared or began to vote. */
    private long changedNanos;

    public StartCheck(long nowNanos) {
        this.changedNanos = nowNanos;
    }

    /** A node of this cluster has reported. The caller has learned its marks. */
    public void onStatus(VoterStatus peer, long nowNanos) {
        VoterStatus before = reports.put(peer.nodeId(), peer);
        heardNanos.put(peer.nodeId(), nowNanos);
        if (before == null || before.voting() != peer.voting()) {
            changedNanos = nowNanos;
        }
    }

    /** A node runs a version without marks. It counts as an intact voter that is up to date. */
    public void onOlderVersion(int nodeId, long nowNanos) {
        reports.remove(nodeId);
        heardNanos.put(nodeId, nowNanos);
    }

    /** What to do as of {@code nowNanos}; to be asked again after each report, and periodically. */
    public Verdict decide(VoterStatus self, long nowNanos) {
        heardNanos.values().removeIf(heard -> nowNanos - heard > REPORT_LIFETIME.toNanos());
        reports.keySet().retainAll(heardNanos.keySet());
        Voters voters = self.voters();
        for (VoterStatus peer : reports.values()) {
            voters = peer.voters().version() > voters.version() ? peer.voters() : voters;
        }
        if (!voters.include(self)) {
            // Removed while it was down: nobody counts its vote, and it learns so once it runs.
            return Verdict.of(Kind.START);
        }
        List<VoterStatus> peers = new ArrayList<>();
        for (VoterStatus peer : reports.values()) {
            List<Integer> forked = forked(voters, self.marks(), peer.marks());
            if (voters.include(peer) && forked.isEmpty()) {
                peers.add(peer);
            } else if (voters.include(peer) && peer.voting() && voters.names().size() > 2) {
                return new Verdict(Kind.DIVERGED, forked);
            }
        }
        Set<Integer> older = new HashSet<>(heardNanos.keySet());
        older.removeAll(reports.keySet());
        older.retainAll(voters.names().keySet());
        Round round = new Round(self, voters, peers, older, nowNanos - changedNanos);
        if (voters.names().size() <= 2) {
            return decideInPair(round);
        }
        return self.marks().isRolledBack() ? decideRolledBack(round) : decideIntact(round);
    }

    private static List<Integer> forked(Voters voters, Marks own, Marks other) {
        return voters.names().entrySet().stream()
                .filter(voter -> own.of(voter.getValue()).forksFrom(other.of(voter.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Both voters hold every committed entry, and the longer log wins the election. */
    private static Verdict decideInPair(Round round) {
        // A sole voter is asked only if its configuration names others: they may be voters by now.
        boolean unheard = !round.absent().isEmpty() || round.voters.names().size() == 1;
        if (unheard && !round.isQuietFor(GRACE)) {
            return round.awaitVoters();
        }
        return Verdict.of(round.self.marks().isRolledBack() ? Kind.CATCH_UP : Kind.START);
    }

    private static Verdict decideIntact(Round round) {
        if (round.intactPeers() + 1 >= round.voters.majority()) {
            // A voter that already runs has waited for the others, and passes on what they knew.
            boolean running =
                    !round.older.isEmpty() || round.peers.stream().anyMatch(VoterStatus::voting);
            return running || round.absent().isEmpty() || round.isQuietFor(GRACE)
                    ? Verdict.of(Kind.START)
                    : round.awaitVoters();
        }
        if (!round.rolledBackPeers().isEmpty()) {
            return round.awaitRecovery();
        }
        // The way out if the voter set on this disk is out of date and nobody is left to say so.
        return round.self.allowsRollback() && round.isQuietFor(OVERRIDE_GRACE)
                ? Verdict.of(Kind.START)
                : round.awaitVoters();
    }

    private Verdict decideRolledBack(Round round) {
        round.peers.forEach(peer -> recovery.observe(peer, round.older));
        if (recovery.isReached(round.peers, round.voters.majority() - round.older.size())) {
            return Verdict.of(Kind.CATCH_UP);
        }
        return round.self.allowsRollback() && overrides(round)
                ? Verdict.of(Kind.OVERRIDE)
                : round.awaitRecovery();
    }

    /**
     * Only as many rolled-back voters go first as a majority needs, those that lost least. Any more
     * could outvote the voter that has the newest logs.
     */
    private boolean overrides(Round round) {
        int needed = round.voters.majority() - round.intactPeers();
        if (needed <= 0) {
            // The others have a quorum, but one of the shards cannot do without this voter.
            return recovery.hasMetadataLeader() && round.isQuietFor(OVERRIDE_GRACE);
        }
        List<VoterStatus> willing = new ArrayList<>(round.rolledBackPeers());
        willing.removeIf(peer -> !peer.allowsRollback());
        willing.add(round.self);
        willing.sort(
                Comparator.comparingLong(round::lostMarks).thenComparingInt(VoterStatus::nodeId));
        return willing.size() >= needed
                && willing.indexOf(round.self) < needed
                && (round.absent().isEmpty() || round.isQuietFor(OVERRIDE_GRACE));
    }

    /**
     * The facts of one decision.
     *
     * @param peers the other voters that have reported and are on the same branch as this one
     * @param older the other voters that run a version without marks
     */
    private record Round(
            VoterStatus self,
            Voters voters,
            List<VoterStatus> peers,
            Set<Integer> older,
            long quietNanos) {

        boolean isQuietFor(Duration duration) {
            return quietNanos >= duration.toNanos();
        }

        long lostMarks(VoterStatus voter) {
            Marks its = voter.marks();
            return self.marks().of(its.name()).sequence() - its.own().sequence();
        }

        /** A running voter's last report may be older than what a third voter has passed on. */
        List<VoterStatus> rolledBackPeers() {
            return peers.stream().filter(peer -> !peer.voting() && lostMarks(peer) > 0).toList();
        }

        int intactPeers() {
            return peers.size() - rolledBackPeers().size() + older.size();
        }

        List<Integer> absent() {
            List<Integer> absent = new ArrayList<>(voters.names().keySet());
            absent.removeIf(id -> id == self.nodeId() || older.contains(id));
            absent.removeAll(peers.stream().map(VoterStatus::nodeId).toList());
            return absent;
        }

        Verdict awaitVoters() {
            return new Verdict(Kind.AWAIT_VOTERS, absent());
        }

        Verdict awaitRecovery() {
            List<Integer> rolledBack = new ArrayList<>();
            rolledBackPeers().forEach(peer -> rolledBack.add(peer.nodeId()));
            if (self.marks().isRolledBack()) {
                rolledBack.add(self.nodeId());
            }
            return new Verdict(Kind.AWAIT_RECOVERY, rolledBack);
        }
    }
}
