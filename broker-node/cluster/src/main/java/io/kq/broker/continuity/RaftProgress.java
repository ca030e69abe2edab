package io.kq.broker.continuity;

import io.kq.broker.continuity.core.VoterStatus.Progress;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataQuorum.Status;
import io.kq.metadata.coordinator.CoordinatorLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads how far a running voter's Raft groups have come. */
public final class RaftProgress {

    private RaftProgress() {}

    /** The metadata quorum, then each coordination shard. */
    public static List<Progress> of(MetadataQuorum quorum, int nodeId) {
        List<Progress> groups = new ArrayList<>();
        // Readiness is read first, so that a ready leader never reports an index from before.
        groups.add(progress(quorum.isActiveController(), quorum.status(), nodeId));
        int count = quorum.image().cluster().coordinationShardCount();
        List<Boolean> ready = new ArrayList<>();
        for (int shard = 0; shard < count; shard++) {
            ready.add(
                    quorum.coordination()
                            .coordinator(shard)
                            .filter(CoordinatorLoop::isActive)
                            .isPresent());
        }
        Map<Integer, Status> shards = quorum.coordination().shardStatuses();
        for (int shard = 0; shard < count; shard++) {
            Status status = shards.get(shard);
            groups.add(
                    status == null ? Progress.UNKNOWN : progress(ready.get(shard), status, nodeId));
        }
        return groups;
    }

    private static Progress progress(boolean ready, Status status, int nodeId) {
        boolean premature = status.leaderId() == nodeId && !ready;
        return new Progress(premature ? -1 : status.leaderId(), status.committedIndex());
    }
}
