package io.kq.broker.fetch;

import io.kq.broker.partition.ReadReplica;

/** One partition of a gRPC fetch and the replica on this node that serves it. */
public record LocalRead(FetchTarget target, ReadReplica replica) {

    /** Whether a read would now return records or an error. */
    public boolean hasRecordsOrError() {
        return step().hasRecordsOrError();
    }

    /** Whether the target's offset is read from remote storage. */
    public boolean isRemote() {
        return replica.reads().isRemote(target.offset());
    }

    /** The read at the target's offset. */
    ReadStep step() {
        return new ReadStep(
                replica,
                target.offset(),
                target.leaderEpoch(),
                target.lastEpoch(),
                target.isolation());
    }
}
