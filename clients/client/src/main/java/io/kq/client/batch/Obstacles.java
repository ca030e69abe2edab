package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** Explains records that wait although no request for them has failed. */
final class Obstacles {

    private Obstacles() {}

    /**
     * UNREACHABLE only if the leader could not be sent anything. A live leader also stays silent
     * while it waits for its in-sync replicas.
     *
     * @param sent whether a batch is on its way to the leader
     * @param needsProducerId whether the idempotent producer still waits for its id
     */
    static RejectedException waitingFor(int leaderId, boolean sent, boolean needsProducerId) {
        if (needsProducerId) {
            return new RejectedException(
                    ErrorCode.NOT_READY,
                    "waiting for a producer id, which requires an active controller");
        }
        if (sent) {
            return new RejectedException(
                    ErrorCode.NOT_READY,
                    "its leader, node "
                            + leaderId
                            + ", has not acknowledged yet: the leader or one of its in-sync"
                            + " replicas is slow or down");
        }
        return new RejectedException(
                ErrorCode.UNREACHABLE, "no connection to its leader, node " + leaderId);
    }
}
