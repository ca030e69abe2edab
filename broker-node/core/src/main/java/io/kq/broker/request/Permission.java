package io.kq.broker.request;

import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;

/** One ACL operation that an {@link Operation} needs on resources of one type. */
public record Permission(AclOperation operation, ResourceType type, Scope scope) {

    /** The resources on which the permission is needed. */
    public enum Scope {
        /** Each resource that the request names. */
        NAMED,
        /** None: the result omits the resources that the caller may not describe. */
        FILTER,
        /** At least one name, whether or not such a resource exists. */
        ANY,
        /** Every name, including those of future resources. */
        EVERY
    }
}
