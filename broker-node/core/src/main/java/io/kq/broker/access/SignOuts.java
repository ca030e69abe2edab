package io.kq.broker.access;

/** The sign-outs that all nodes of the cluster share. Any thread. */
public interface SignOuts {
    /** Whether the user has signed out with this ID token or a later one. Never blocks. */
    boolean covers(VerifiedToken token);

    /**
     * Blocks until the sign-out is committed.
     *
     * @throws io.kq.protocol.RejectedException it may not have been
     */
    void add(VerifiedToken token);
}
