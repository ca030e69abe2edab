package io.kq.metadata.controller;

import io.kq.metadata.decision.ConfigDecisions;

/**
 * Writes the {@code min.insync.replicas} of this controller's config file to the metadata: when its
 * term begins, or once the cluster's metadata version allows it. Used only on the controller's
 * event loop.
 */
final class StaticMinIsr {

    private final ControllerWritePath writePath;
    private final int value;
    private boolean writing;

    StaticMinIsr(ControllerWritePath writePath, int value) {
        this.writePath = writePath;
        this.value = value;
    }

    void check() {
        if (writing || !ConfigDecisions.needsStaticMinIsr(value, writePath.image())) {
            return;
        }
        writing = true;
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) -> ConfigDecisions.storeStaticMinIsr(value, image),
                        new Outcome<>(done -> writing = false, rejection -> writing = false)));
    }
}
