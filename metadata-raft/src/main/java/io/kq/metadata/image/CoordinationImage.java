package io.kq.metadata.image;

import io.kq.metadata.record.VoterSet.Voter;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The metadata of the coordination shards, the Raft groups that host the group coordinators.
 * Immutable.
 *
 * @param founders the initial voters, or empty if they are not recorded yet. Only they may start a
 *     shard's log with a voter list, so that a later voter cannot create a competing group
 * @param coordinators the leader of each shard that has had one
 */
public record CoordinationImage(
        List<Voter> founders, PSortedMap<Integer, Coordinator> coordinators) {

    /** The state before the first voters are recorded. */
    public static final CoordinationImage EMPTY =
            new CoordinationImage(List.of(), TreePMap.empty());

    public CoordinationImage {
        founders = List.copyOf(founders);
    }

    /**
     * The leader of a shard.
     *
     * @param term the term in the shard's own Raft log, which never decreases
     */
    public record Coordinator(int nodeId, long term) {}

    /**
     * Whether a reported leader should replace the recorded one. A different node in the same term
     * does too, because a node that checks during a leader change may see the old leader with the
     * new term.
     */
    public boolean isNews(int shard, Coordinator reported) {
        Coordinator recorded = coordinators.get(shard);
        return recorded == null
                || reported.term() > recorded.term()
                || (reported.term() == recorded.term() && reported.nodeId() != recorded.nodeId());
    }

    /** Returns the recorded leader of the shard. */
    public Optional<Coordinator> coordinator(int shard) {
        return Optional.ofNullable(coordinators.get(shard));
    }
}
