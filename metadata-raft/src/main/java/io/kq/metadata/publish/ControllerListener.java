package io.kq.metadata.publish;

/**
 * Notified when the active controller changes. Called on the {@link ImagePublisher}'s event loop.
 */
@FunctionalInterface
public interface ControllerListener {

    /**
     * Reports the active controller.
     *
     * @param nodeId its node id, or -1 if none is known
     */
    void onController(int nodeId, long term);
}
