package io.kq.broker.health;

import io.kq.broker.health.RaftView.Member;
import io.kq.metadata.record.VoterSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state of one Raft group, merged from its members' views.
 *
 * @param group a coordination shard's number, or {@link RaftView#METADATA}
 * @param leaderId -1 if it has no leader, or its leader has no majority
 * @param voters node ids
 * @param up the voters that take part
 * @param retired the voters that the metadata quorum has since removed or replaced
 * @param votersDiffer its voters are not those of the metadata quorum
 * @param lags entries that each voter is behind, if the leader reported
 */
public record RaftGroupHealth(
        int group,
        int leaderId,
        List<Integer> voters,
        List<Integer> up,
        List<Integer> retired,
        boolean votersDiffer,
        Map<Integer, Long> lags) {

    /** A view and the node that has it. */
    private record Seen(int by, RaftView view) {

        boolean byLeader() {
            return view.leaderId() == by;
        }
    }

    /** The metadata quorum, of which every node knows something. */
    static RaftGroupHealth ofMetadata(HealthFacts facts) {
        List<Seen> views = views(facts, RaftView.METADATA);
        if (views.isEmpty()) {
            views = List.of(fromImage(facts, RaftView.METADATA, facts.controllerId()));
        }
        return merge(facts, views);
    }

    /** Empty if no node reported the shard and some voter's state is unknown. */
    static Optional<RaftGroupHealth> ofShard(HealthFacts facts, RaftGroupHealth quorum, int shard) {
        List<Seen> views = views(facts, shard);
        if (!views.isEmpty()) {
            return Optional.of(merge(facts, views));
        }
        if (facts.image().voters().voters().isEmpty()) {
            // Just after bootstrap: the shards start once the metadata lists the first voters.
            return Optional.of(
                    new RaftGroupHealth(
                            shard, -1, quorum.voters, quorum.up, List.of(), false, Map.of()));
        }
        boolean allKnown =
                facts.image().voters().voters().stream()
                        .map(VoterSet.Voter::nodeId)
                        .allMatch(id ->
                                facts.details(id).isPresent() || facts.unresponsive().contains(id));
        return allKnown
                ? Optional.of(merge(facts, List.of(fromImage(facts, shard, -1))))
                : Optional.empty();
    }

    /** Newest term first. A member that is still joining knows no voters and is left out. */
    private static List<Seen> views(HealthFacts facts, int group) {
        return facts.reports().values().stream()
                .flatMap(report ->
                        report.view(group).stream().map(view -> new Seen(report.nodeId(), view)))
                .filter(seen -> !seen.view().voters().isEmpty())
                .sorted(Comparator.comparingLong((Seen seen) -> seen.view().term()).reversed())
                .toList();
    }

    private static Seen fromImage(HealthFacts facts, int group, int leaderId) {
        List<Member> voters =
                facts.image().voters().voters().stream()
                        .map(voter -> new Member(voter.nodeId(), voter.directoryId(), false, -1))
                        .toList();
        return new Seen(Integer.MIN_VALUE, new RaftView(group, leaderId, 0, voters));
    }

    private static RaftGroupHealth merge(HealthFacts facts, List<Seen> views) {
        Optional<Seen> led =
                views.stream()
                        .filter(Seen::byLeader)
                        .findFirst()
                        .or(() ->
                                views.stream()
                                        .filter(seen -> namesLeader(facts, seen))
                                        .findFirst());
        Seen best = led.orElse(views.get(0));
        RaftView view = best.view();
        List<Integer> voters = ids(view, voter -> true);
        List<Integer> retired = ids(view, voter -> isRetired(facts, view, voter));
        List<Integer> up = ids(view, voter -> takesPart(facts, best, voter));
        Map<Integer, Long> lags = new TreeMap<>();
        if (best.byLeader()) {
            view.voters().forEach(voter -> lags.put(voter.nodeId(), voter.lag()));
        }
        boolean differ =
                view.group() != RaftView.METADATA
                        && (!retired.isEmpty()
                                || voters.size() != facts.image().voters().voters().size());
        boolean majority = voters.isEmpty() || up.size() > voters.size() / 2;
        int leaderId = led.isPresent() && majority ? view.leaderId() : -1;
        return new RaftGroupHealth(view.group(), leaderId, voters, up, retired, differ, lags);
    }

    /** A follower is believed unless its leader is unresponsive or has given its own view. */
    private static boolean namesLeader(HealthFacts facts, Seen seen) {
        int leader = seen.view().leaderId();
        return leader >= 0
                && !facts.unresponsive().contains(leader)
                && facts.details(leader).isEmpty();
    }

    private static List<Integer> ids(RaftView view, Predicate<Member> wanted) {
        return view.voters().stream().filter(wanted).map(Member::nodeId).sorted().toList();
    }

    private static boolean isRetired(HealthFacts facts, RaftView view, Member voter) {
        return view.group() != RaftView.METADATA
                && facts.image()
                        .voters()
                        .of(voter.nodeId())
                        .filter(current -> current.directoryId().equals(voter.directoryId()))
                        .isEmpty();
    }

    private static boolean takesPart(HealthFacts facts, Seen best, Member voter) {
        int id = voter.nodeId();
        // A removed voter keeps voting until the shards release it; a replaced one lost its log.
        boolean replaced =
                isRetired(facts, best.view(), voter) && facts.image().voters().of(id).isPresent();
        if (replaced || facts.unresponsive().contains(id)) {
            return false;
        }
        NodeReport report = facts.reports().get(id);
        if (report != null && report.details().isPresent()) {
            // A node that came back with an empty disk responds but runs no Raft group. Before a
            // shard's first election, every voter of the metadata quorum is about to open it.
            int needed = best.view().term() > 0 ? best.view().group() : RaftView.METADATA;
            return report.view(needed).isPresent() && (!best.byLeader() || voter.up());
        }
        if (best.byLeader()) {
            return voter.up();
        }
        return report != null || facts.image().isUp(id) || facts.image().broker(id).isEmpty();
    }

    int majority() {
        return voters.size() / 2 + 1;
    }

    boolean hasMajority() {
        return up.size() >= majority();
    }

    List<Integer> down() {
        return voters.stream().filter(id -> !up.contains(id)).toList();
    }

    /**
     * The nodes that must not be stopped: without any one of them the group has no majority. While
     * it has no leader or is changing its voters, that is all of them.
     */
    public List<Integer> requiredNodes() {
        if (leaderId < 0 || votersDiffer) {
            return voters;
        }
        return up.size() > majority() ? List.of() : up;
    }
}
