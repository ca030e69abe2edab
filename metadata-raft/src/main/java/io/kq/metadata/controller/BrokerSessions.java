package io.kq.metadata.controller;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.BrokerImage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The calls with which brokers register and keep their sessions with the active controller. By
 * default a broker sends a heartbeat every 500 ms, and its session expires after 3 s. Sessions are
 * soft state: only transitions, such as registration, fencing and unfencing, become records.
 *
 * <p>Any thread may call these methods. The futures fail with NOT_CONTROLLER if this node is not
 * the active controller.
 */
public interface BrokerSessions {

    /**
     * Registers a broker and starts its session.
     *
     * @return the broker epoch. Fails with CLUSTER_MISMATCH if the broker belongs to another
     *     cluster, or with INVALID_ARGUMENT if another live process has its id
     */
    CompletableFuture<Long> register(Registration registration);

    /** Renews a session. The response says whether the broker is fenced and whether it may stop. */
    CompletableFuture<HeartbeatAnswer> heartbeat(
            int brokerId, long brokerEpoch, long appliedIndex, boolean wantsShutdown);

    /** Records a registered broker's capacity, which is empty if its version reports none. */
    void reportCapacity(int brokerId, Optional<BrokerCapacity> capacity);

    /**
     * Reports that a broker's session stream broke. The controller probes the broker at once, and
     * fences it if its port refuses connections.
     */
    void streamBroken(int brokerId, long brokerEpoch);

    /**
     * Reports that a broker closed its stream after a controlled shutdown, which fences it at once.
     */
    void left(int brokerId, long brokerEpoch);

    /**
     * The response to a heartbeat.
     *
     * @param mayShutDown whether the controlled shutdown is complete: the broker leads no partition
     *     that another broker could lead
     */
    record HeartbeatAnswer(long term, boolean fenced, boolean mayShutDown) {}

    /** Checks over the node port whether a broker's process is still running. */
    interface BrokerProbe {
        /**
         * Connects once to the broker's node listener and asks which incarnation is there. Any
         * thread may call it, and it never blocks. A failed future counts as {@link Answer#SILENT}.
         */
        CompletableFuture<Answer> probe(BrokerImage broker);

        /** The result of a probe. */
        enum Answer {
            /** The expected incarnation responded. */
            ANSWERED,
            /** Another process responded, so the expected incarnation is gone. */
            REPLACED,
            /** The connection was refused, so the process is gone. */
            REFUSED,
            SILENT
        }
    }
}
