package io.kq.metadata.classic;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicMember;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The soft state of a classic group: its timers and waiting requests. It is not replicated; a new
 * coordinator {@linkplain #recovered derives} it from the group. Times are milliseconds on a
 * monotonic clock. Immutable, so a step whose records cannot be written leaves no trace.
 *
 * @param expiries when each member's session ends; has exactly the group's members
 * @param pending ids that were handed out and have not joined yet, and when they expire
 * @param joining members whose join waits for the others
 * @param syncing members whose sync waits for the leader's
 * @param unsynced members of the current generation that have not sent a sync
 * @param phase the timers of the current rebalance phase
 * @param backoff what earlier rebalance timeouts add to the next join phase
 */
public record ClassicSessions(
        PSortedMap<String, Long> expiries,
        PSortedMap<String, Long> pending,
        PSortedMap<String, Consumer<JoinResponse>> joining,
        PSortedMap<String, Consumer<SyncResponse>> syncing,
        PSortedSet<String> unsynced,
        Phase phase,
        JoinBackoff backoff) {

    /** The time of a timer that is not running. */
    static final long NEVER = Long.MAX_VALUE;

    /** Of a group without members. */
    public static final ClassicSessions NONE =
            new ClassicSessions(
                    TreePMap.empty(),
                    TreePMap.empty(),
                    TreePMap.empty(),
                    TreePMap.empty(),
                    TreePSet.empty(),
                    Phase.IDLE,
                    JoinBackoff.NONE);

    /**
     * The timers of a rebalance phase.
     *
     * @param startMillis when the phase began
     * @param deadlineMillis when members that have not joined, or not synced, are removed
     * @param initialDelayEndMillis when a group that was empty stops waiting for more members
     */
    public record Phase(long startMillis, long deadlineMillis, long initialDelayEndMillis) {

        static final Phase IDLE = new Phase(NEVER, NEVER, NEVER);

        /** A phase that lasts for the longest rebalance timeout of the group's members. */
        static Phase starting(ClassicGroup group, long nowMillis) {
            int timeoutMillis = 0;
            for (ClassicMember member : group.members().values()) {
                timeoutMillis = Math.max(timeoutMillis, member.timeouts().rebalanceMillis());
            }
            return new Phase(nowMillis, nowMillis + timeoutMillis, NEVER);
        }

        boolean isInitial() {
            return initialDelayEndMillis != NEVER;
        }

        Phase delayedUntil(long millis) {
            return new Phase(startMillis, deadlineMillis, Math.min(millis, deadlineMillis));
        }

        Phase lastingAtLeast(long millis) {
            return new Phase(
                    startMillis,
                    Math.max(deadlineMillis, startMillis + millis),
                    initialDelayEndMillis);
        }
    }

    /**
     * After a failover: every session, and an unfinished phase, gets its full timeout (rule 14).
     */
    public static ClassicSessions recovered(ClassicGroup group, long nowMillis) {
        PSortedMap<String, Long> expiries = TreePMap.empty();
        for (ClassicMember member : group.members().values()) {
            expiries = expiries.plus(member.id(), nowMillis + member.timeouts().sessionMillis());
        }
        boolean completing = group.state() == State.COMPLETING_REBALANCE;
        boolean rebalancing = completing || group.state() == State.PREPARING_REBALANCE;
        return new ClassicSessions(
                expiries,
                NONE.pending,
                NONE.joining,
                NONE.syncing,
                completing ? TreePSet.from(expiries.keySet()) : NONE.unsynced,
                rebalancing ? Phase.starting(group, nowMillis) : Phase.IDLE,
                JoinBackoff.NONE);
    }

    /** Whether there is nothing to keep: no member and no pending id. */
    public boolean isEmpty() {
        return expiries.isEmpty() && pending.isEmpty();
    }

    /** When the first timer runs out, and {@link ClassicProtocol#expire} has work to do. */
    public OptionalLong dueMillis() {
        long first = Math.min(phase.deadlineMillis(), phase.initialDelayEndMillis());
        for (long expiry : expiries.values()) {
            first = Math.min(first, expiry);
        }
        for (long expiry : pending.values()) {
            first = Math.min(first, expiry);
        }
        return first == NEVER ? OptionalLong.empty() : OptionalLong.of(first);
    }

    /** Restarts a member's session. One that waits for a response has no running session. */
    public ClassicSessions heard(ClassicMember member, long nowMillis) {
        String id = member.id();
        if (!expiries.containsKey(id) || joining.containsKey(id) || syncing.containsKey(id)) {
            return this;
        }
        long expiry = nowMillis + member.timeouts().sessionMillis();
        return new ClassicSessions(
                expiries.plus(id, expiry), pending, joining, syncing, unsynced, phase, backoff);
    }

    ClassicSessions withPending(String memberId, long expiryMillis) {
        return new ClassicSessions(
                expiries,
                pending.plus(memberId, expiryMillis),
                joining,
                syncing,
                unsynced,
                phase,
                backoff);
    }

    ClassicSessions withoutPending(String memberId) {
        return new ClassicSessions(
                expiries, pending.minus(memberId), joining, syncing, unsynced, phase, backoff);
    }
}
