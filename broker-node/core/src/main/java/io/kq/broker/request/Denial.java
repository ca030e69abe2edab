package io.kq.broker.request;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A permission that the caller lacks. It is the same whether or not the resource exists.
 *
 * @param resource its name is empty if any name would have done, and ends in {@code *} if all names
 *     with a prefix were needed
 * @param named whether the denial is about one resource that the request named
 */
public record Denial(
        Principal principal, AclOperation operation, Resource resource, boolean named) {

    private static final String RESOURCE_TYPE = "resource_type";

    /** PERMISSION_DENIED, with the missing permission in its metadata. */
    public RejectedException rejection() {
        return new RejectedException(
                ErrorCode.PERMISSION_DENIED,
                principal + " may not " + operation + " " + target() + ".",
                true,
                Map.of(
                        "principal",
                        principal.toString(),
                        "operation",
                        operation.name(),
                        RESOURCE_TYPE,
                        resource.type().name(),
                        "name",
                        resource.name()));
    }

    /** The type of the denied resource; empty: the error is not a {@link #rejection}. */
    public static Optional<ResourceType> resourceType(RejectedException error) {
        return error.code() == ErrorCode.PERMISSION_DENIED
                ? Optional.ofNullable(error.metadata().get(RESOURCE_TYPE))
                        .map(name ->
                                KnownValues.find(ResourceType.class, name)
                                        .orElse(ResourceType.UNKNOWN))
                : Optional.empty();
    }

    private String target() {
        if (resource.type() == ResourceType.CLUSTER) {
            return "the cluster";
        }
        String kind = resource.type().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return resource.name().isEmpty() ? "any " + kind : kind + " '" + resource.name() + "'";
    }
}
