package io.kq.broker.partition.core.leader;

import java.util.List;

/**
 * A leader's request to replace the ISR, like Kafka's AlterPartition.
 *
 * @param number identifies the proposal within the leader epoch, to match its response
 * @param partitionEpoch the controller accepts the proposal only if this is still current
 * @param members the whole new ISR. It omits the leader only if the leader can no longer write
 */
public record IsrProposal(long number, int leaderEpoch, int partitionEpoch, List<Member> members) {

    public IsrProposal {
        members = List.copyOf(members);
    }

    /**
     * A proposed ISR member, with the broker epoch that the leader knows for it.
     *
     * @param brokerEpoch the controller accepts the proposal only if this is the registered one
     */
    public record Member(int replica, long brokerEpoch) {}

    /** The outcome of a proposal. */
    public enum Outcome {
        /** Accepted. The image with the new ISR has arrived or will arrive. */
        TAKEN,
        /** Definitely rejected. */
        REFUSED,
        /** It may have been accepted, or may still be. */
        UNKNOWN
    }

    boolean contains(int replica) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).replica() == replica) {
                return true;
            }
        }
        return false;
    }
}
