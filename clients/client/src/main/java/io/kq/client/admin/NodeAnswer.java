package io.kq.client.admin;

/**
 * Which node answered, and what it knows.
 *
 * @param metadataLeader -1: it has no contact with one, so its metadata may be stale
 * @param metadataVersion grows with each change of the metadata; compare nodes
 * @param clockMillis what its clock says, 0: it is older than this field
 */
public record NodeAnswer(
        int nodeId, String clusterId, int metadataLeader, long metadataVersion, long clockMillis) {

    public boolean tellsTime() {
        return clockMillis > 0;
    }
}
