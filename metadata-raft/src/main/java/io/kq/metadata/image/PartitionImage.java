package io.kq.metadata.image;

import io.kq.metadata.record.PartitionState;
import io.kq.protocol.history.History;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The replication state of one partition, like Kafka's {@code PartitionRegistration}. Immutable.
 *
 * @param replicas the assigned brokers. The first is the preferred leader
 * @param isr the in-sync replicas, a subset of {@code replicas} that is never empty
 * @param elr the eligible leader replicas (KIP-966), disjoint from {@code isr}
 * @param leader {@link #NO_LEADER} or a member of {@code isr}
 * @param leaderEpoch increases whenever the leader changes or a replica is removed
 * @param partitionEpoch increases by one with every change, which is a compare-and-set on it
 * @param adding the replicas that a reassignment is adding
 * @param removing the replicas that a reassignment removes once all target replicas are in sync
 * @param unclean the replicas that restarted uncleanly and have not rejoined the ISR. They may have
 *     lost records, so they are candidates only if every ISR and ELR member is among them
 * @param uncleanElectionEpoch the leader epoch of the last election that may have lost committed
 *     records, or 0
 * @param lateCommitEpoch the last leader epoch with a <i>late commit</i>, in which the leader may
 *     have committed records written before the previous epoch, or 0. Elections by log comparison
 *     need it, and it is kept here because restoring a broker's volume from an old copy cannot roll
 *     the metadata back (replication rule 47)
 * @param lostBeforeOffset the highest log start offset of an elected replica that had lost its
 *     checkpoint and inferred that start from its oldest segment, or 0. The records before it may
 *     have been lost, and not deleted on purpose (replication rule 48)
 */
public record PartitionImage(
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> adding,
        List<Integer> removing,
        List<Integer> unclean,
        int uncleanElectionEpoch,
        int lateCommitEpoch,
        long lostBeforeOffset) {

    public static final int NO_LEADER = -1;

    public PartitionImage {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        unclean = List.copyOf(unclean);
    }

    /** Creates a partition without a reassignment, unclean replicas or a past unclean election. */
    public PartitionImage(
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            int leader,
            int leaderEpoch,
            int partitionEpoch) {
        this(
                replicas,
                isr,
                elr,
                leader,
                leaderEpoch,
                partitionEpoch,
                List.of(),
                List.of(),
                List.of(),
                0,
                0,
                0);
    }

    /** Converts from the form in a metadata record. */
    public static PartitionImage of(PartitionState state) {
        return new PartitionImage(
                state.replicas(),
                state.isr(),
                state.elr(),
                state.leader(),
                state.leaderEpoch(),
                state.partitionEpoch(),
                state.adding(),
                state.removing(),
                state.unclean(),
                state.uncleanElectionEpoch(),
                state.lateCommitEpoch(),
                state.lostBeforeOffset());
    }

    /** Converts to the form in a metadata record. */
    public PartitionState toState() {
        return new PartitionState(
                replicas,
                isr,
                elr,
                leader,
                leaderEpoch,
                partitionEpoch,
                adding,
                removing,
                unclean,
                uncleanElectionEpoch,
                lateCommitEpoch,
                lostBeforeOffset);
    }

    /** The leader epochs since the last unclean election. */
    public History history() {
        return new History(uncleanElectionEpoch, lostBeforeOffset);
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /** Returns the first replica. */
    public int preferredLeader() {
        return replicas.get(0);
    }

    /** Whether a reassignment is in progress. */
    public boolean isReassigning() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /**
     * Whether the replica is out of sync. One that a reassignment is still adding does not count.
     */
    public boolean misses(int replica) {
        return !isr.contains(replica) && !adding.contains(replica);
    }

    /** Whether a replica other than those being added is missing from the ISR. */
    public boolean isUnderReplicated() {
        return replicas.stream().anyMatch(this::misses);
    }

    /** Returns the replicas without those that a reassignment is adding. */
    public List<Integer> originalReplicas() {
        return adding.isEmpty()
                ? replicas
                : replicas.stream().filter(id -> !adding.contains(id)).toList();
    }

    /** Returns the replicas that remain when the reassignment completes. */
    public List<Integer> targetReplicas() {
        return replicas.stream().filter(id -> !removing.contains(id)).toList();
    }

    /**
     * Describes how this state is inconsistent, or returns empty if it is valid. It checks how the
     * replica sets and the leader relate (invariants M2 and M3).
     */
    public Optional<String> problem() {
        if (replicas.isEmpty() || hasDuplicates(replicas)) {
            return Optional.of("replicas are empty or repeated: " + replicas);
        }
        for (List<Integer> members : List.of(isr, elr, adding, removing, unclean)) {
            if (hasDuplicates(members) || !replicas.containsAll(members)) {
                return Optional.of("members repeated or not of " + replicas + ": " + this);
            }
        }
        if (!Collections.disjoint(elr, isr)) {
            return Optional.of("not disjoint: isr=" + isr + " elr=" + elr);
        }
        if (isr.isEmpty()) {
            return Optional.of("the ISR is empty: its last member stays");
        }
        if (hasLeader() && !isr.contains(leader)) {
            return Optional.of("leader " + leader + " is not in isr=" + isr);
        }
        if (!Collections.disjoint(adding, removing)) {
            return Optional.of("not disjoint: adding=" + adding + " removing=" + removing);
        }
        return uncleanProblem();
    }

    private Optional<String> uncleanProblem() {
        if (!Collections.disjoint(elr, unclean)) {
            return Optional.of("eligible although unclean: elr=" + elr + " unclean=" + unclean);
        }
        boolean leaderlessLastMember = isr.size() == 1 && !hasLeader();
        if (!leaderlessLastMember && !Collections.disjoint(isr, unclean)) {
            return Optional.of("in sync although unclean: isr=" + isr + " unclean=" + unclean);
        }
        if (uncleanElectionEpoch > leaderEpoch) {
            return Optional.of("unclean election in a later epoch than " + leaderEpoch);
        }
        if (lateCommitEpoch > leaderEpoch) {
            return Optional.of("late commit in a later epoch than " + leaderEpoch);
        }
        return Optional.empty();
    }

    /**
     * Whether an id occurs twice. Quadratic time is fine for lists as short as a replication
     * factor.
     */
    private static boolean hasDuplicates(List<Integer> members) {
        for (int i = 1; i < members.size(); i++) {
            if (members.subList(0, i).contains(members.get(i))) {
                return true;
            }
        }
        return false;
    }
}
