package io.kq.broker.request;

import org.jspecify.annotations.Nullable;

/**
 * A stream's permission to use one resource. It is checked on first use and after each change to
 * the ACLs; other uses cost one comparison. For one thread at a time.
 */
public final class Permit {

    private final RequestContext context;
    private final Operation operation;
    private final Resource resource;

    /** The ACLs that last allowed it; null: not checked yet. */
    private @Nullable Object version;

    Permit(RequestContext context, Operation operation, Resource resource) {
        this.context = context;
        this.operation = operation;
        this.resource = resource;
    }

    /**
     * Does nothing if the operation is allowed.
     *
     * @throws io.kq.protocol.RejectedException as {@link RequestContext#require}
     */
    @SuppressWarnings("ReferenceEquality")
    public void require() {
        Object now = context.aclVersion();
        if (now != version) {
            context.require(operation, resource);
            version = now;
        }
    }
}
