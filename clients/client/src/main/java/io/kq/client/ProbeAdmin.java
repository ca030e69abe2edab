package io.kq.client;

import io.kq.client.admin.ProbeStep;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The part of {@link KqAdmin} that tests the cluster end to end. */
public interface ProbeAdmin {

    /**
     * Has a node write, read, commit an offset and run a transaction through every broker and
     * coordination shard, in a temporary topic. A step that fails does not fail the result. Needs
     * ALTER on the cluster, and nodes of version 0.4.0.
     */
    default CompletableFuture<List<ProbeStep>> probeCluster() {
        return CompletableFuture.failedFuture(
                new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin cannot probe."));
    }
}
