package io.kq.metadata.controller;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/**
 * The errors that come from the controller's own state or limits, and not from deciding an
 * operation.
 */
final class Refusals {

    private Refusals() {}

    static RejectedException notController() {
        return new RejectedException(
                ErrorCode.NOT_CONTROLLER, "this node is not the active controller");
    }

    static RejectedException stalled() {
        return new RejectedException(
                ErrorCode.QUORUM_LOST,
                "the controller is waiting for a majority of the metadata voters to respond");
    }

    static RejectedException reachabilityUnknown(int brokerId) {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "the controller is checking whether other nodes can reach broker " + brokerId);
    }

    static RejectedException tooLarge() {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "the operation needs more than "
                        + Batch.BYTES_ALONE_MAX
                        + " bytes of metadata; make it smaller");
    }
}
