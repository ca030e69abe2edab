package io.kq.broker.continuity.core;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * What one node knows of the voters' histories. Voters pass on what they have seen, so a voter is a
 * witness also for what happened while it was down.
 *
 * @param name this node's name in Raft; a replaced disk has a new one and so a new history
 * @param own the history of this node's disk
 * @param seen by Raft name, the longest history heard of; this node's too, if its disk is older
 */
public record Marks(UUID name, History own, Map<UUID, History> seen) {

    public Marks {
        seen = Map.copyOf(seen);
    }

    /** Of a disk that has no marks. */
    public static Marks none(UUID name) {
        return new Marks(name, History.EMPTY, Map.of());
    }

    /** The longest history that this node knows of a voter. */
    public History of(UUID voter) {
        History heard = seen.getOrDefault(voter, History.EMPTY);
        return voter.equals(name) && own.includes(heard) ? own : heard;
    }

    /** Whether another node has seen this disk in a later state. */
    public boolean isRolledBack() {
        return !own.includes(of(name));
    }

    /** With what {@code other} knows beyond this. A fork is not taken: each keeps its branch. */
    public Marks learning(Marks other) {
        Map<UUID, History> next = new HashMap<>(seen);
        other.seen.keySet().forEach(voter -> learn(voter, other.of(voter), next));
        learn(other.name, other.of(other.name), next);
        return new Marks(name, own, next);
    }

    private void learn(UUID voter, History heard, Map<UUID, History> into) {
        History known = of(voter);
        if (heard.includes(known) && !known.includes(heard)) {
            into.put(voter, heard);
        }
    }

    /** With one more mark by the process {@code run}. */
    public Marks advanced(long run) {
        return withOwn(own.advanced(run));
    }

    /** For a disk that gets back all it lost, of which {@code lost} is a part: nobody objects. */
    public Marks recovered(History lost) {
        return withOwn(own.superseding(lost));
    }

    /**
     * For a disk that goes on without what it lost. It continues the history that the voters
     * present have seen, so an absent voter that has seen more finds a fork when it returns.
     */
    public Marks overridden() {
        return withOwn(of(name));
    }

    /** Under this node's current name, and without the histories of former voters. */
    public Marks among(UUID currentName, Collection<UUID> voters) {
        Map<UUID, History> next = new HashMap<>(seen);
        next.keySet().retainAll(voters);
        return new Marks(currentName, own, next);
    }

    private Marks withOwn(History history) {
        Map<UUID, History> next = new HashMap<>(seen);
        next.remove(name);
        return new Marks(name, history, next);
    }
}
