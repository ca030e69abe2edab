package io.kq.broker.request.route;

import io.kq.protocol.RejectedException;
import java.util.function.Supplier;

/**
 * A role that one node has at a time, as this node sees it. Any thread.
 *
 * @param <S> what serves the role's calls on the node that has it
 */
public interface Role<S> {

    /**
     * Where the role is now.
     *
     * @throws RejectedException if no node is known to have it
     */
    Location<S> locate();

    /** Whether this node's metadata still names {@code nodeId}. */
    boolean isHeldBy(int nodeId);

    /** The error of a call that {@code nodeId} had not answered when it lost the role. */
    RejectedException lostBy(int nodeId);

    /** This node or another. */
    sealed interface Location<S> {}

    /** This node has the role. */
    record Local<S>(S server) implements Location<S> {}

    /**
     * Another node has the role.
     *
     * @param redirect the error for a call that may not be forwarded
     */
    record Remote<S>(int nodeId, Supplier<RejectedException> redirect) implements Location<S> {}
}
