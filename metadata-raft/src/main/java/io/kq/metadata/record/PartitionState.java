package io.kq.metadata.record;

import java.util.List;

/**
 * All of a partition that is agreed on.
 *
 * @param replicas brokers that store it, the first is the preferred leader
 * @param isr in-sync replicas
 * @param elr eligible leader replicas (KIP-966)
 * @param leader -1: none
 * @param adding replicas that a reassignment brings in
 * @param removing replicas that leave when it is done
 * @param unclean replicas that restarted uncleanly and were not in the ISR since
 * @param uncleanElectionEpoch leader epoch of the last election that may have lost committed
 *     records, 0: never
 * @param lateCommitEpoch the last leader epoch that may have committed records from before its
 *     previous one (replication rule 47), 0: none
 * @param lostBeforeOffset the highest inferred log start with which a replica was elected (rule
 *     48), 0: none
 */
public record PartitionState(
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
    public PartitionState {
        replicas = List.copyOf(replicas);
        // Usually equal, and these two lists are most of the heap that a partition takes.
        isr = isr.equals(replicas) ? replicas : List.copyOf(isr);
        elr = List.copyOf(elr);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        unclean = List.copyOf(unclean);
    }

    /** Of a partition at rest: no reassignment, nothing unclean in its past. */
    public PartitionState(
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
}
