package io.kq.broker.request;

import io.kq.protocol.RejectedException;

/** The parts of a request's handling that differ between listeners. */
public interface ListenerRole {

    /** Reports denials as they are, and leaves auditing and quotas to the operations. */
    ListenerRole PLAIN =
            new ListenerRole() {
                @Override
                public RejectedException present(Denial denial) {
                    return denial.rejection();
                }

                @Override
                public boolean accountsFor(Operation operation) {
                    return false;
                }
            };

    /** The error that the client gets for a denial. */
    RejectedException present(Denial denial);

    /**
     * Whether the listener audits and charges this request as a whole, so that the operation must
     * not do it again.
     */
    boolean accountsFor(Operation operation);
}
