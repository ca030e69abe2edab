package io.kq.client.admin;

/**
 * The identity and metadata state of the node that responded.
 *
 * @param metadataLeader the leader of the metadata quorum, or -1 if the node has no contact with
 *     one, so that its metadata may be stale
 * @param metadataVersion increases with every metadata change, and is comparable between nodes
 * @param clockMillis the time on the node's clock, or 0 if the node is too old to report it
 */
public record NodeAnswer(
        int nodeId, String clusterId, int metadataLeader, long metadataVersion, long clockMillis) {

    public boolean tellsTime() {
        return clockMillis > 0;
    }
}
