package io.kq.metadata.controller;

import io.kq.metadata.decision.ConfigDecisions;

/**
 * Writes this controller's static {@code min.insync.replicas} to the metadata: when its term
 * begins, or once the cluster is upgraded. Loop thread only.
 */
final class StaticMinIsr {

    private final ControllerWritePath tenure;
    private final int value;
    private boolean writing;

    StaticMinIsr(ControllerWritePath tenure, int value) {
        this.tenure = tenure;
        this.value = value;
    }

    void check() {
        if (writing || !ConfigDecisions.needsStaticMinIsr(value, tenure.image())) {
            return;
        }
        writing = true;
        tenure.enqueue(
                PendingOperation.internal(
                        (image, turn) -> ConfigDecisions.storeStaticMinIsr(value, image),
                        new Outcome<>(done -> writing = false, rejection -> writing = false)));
    }
}
