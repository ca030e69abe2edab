package io.kq.client.admin;

/**
 * A summary of a group.
 *
 * @param type "consumer", "classic" for a group that uses Kafka's classic protocol, "share" or
 *     "streams"
 * @param state as Kafka names it: Empty, Reconciling, Stable, and for a classic group
 *     PreparingRebalance and CompletingRebalance, and for a streams group NotReady
 * @param coordinatorId the id of the group's coordinator
 * @param protocolType the members' protocol type, such as "consumer" or "connect"; empty for a
 *     classic group that has never had a member
 */
public record GroupListing(
        String group,
        String type,
        String state,
        int coordinatorId,
        int memberCount,
        String protocolType) {

    /** Creates a listing with the protocol type "consumer". */
    public GroupListing(
            String group, String type, String state, int coordinatorId, int memberCount) {
        this(group, type, state, coordinatorId, memberCount, "consumer");
    }

    /** Whether the group uses Kafka's classic protocol. */
    public boolean isClassic() {
        return type.equals("classic");
    }

    /** Whether it is a share group, which has no committed offsets. */
    public boolean isShare() {
        return type.equals("share");
    }

    /** Whether the coordinator assigns it the tasks of a Kafka Streams application. */
    public boolean isStreams() {
        return type.equals("streams");
    }

    /** Whether its members are waiting for a new assignment, or revoking partitions. */
    public boolean isRebalancing() {
        return state.equals("Reconciling") || state.endsWith("Rebalance");
    }
}
