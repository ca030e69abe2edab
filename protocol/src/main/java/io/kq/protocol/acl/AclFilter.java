package io.kq.protocol.acl;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects ACLs. An empty component matches any value.
 *
 * @param name a resource name, which is matched as {@code names} specifies
 * @param principal matched exactly: {@code User:*} selects the ACLs for that wildcard, not all ACLs
 * @param operation matched exactly: {@link AclOperation#ALL} selects only the ACLs for that
 *     operation
 * @param host matched exactly: {@code *} selects the ACLs for all hosts, not all ACLs
 */
public record AclFilter(
        Optional<ResourceType> type,
        Optional<String> name,
        NameFilter names,
        Optional<Principal> principal,
        Optional<AclOperation> operation,
        Optional<AclPermission> permission,
        Optional<String> host)
        implements Predicate<AclBinding> {

    /** Matches all ACLs. */
    public static final AclFilter ALL =
            new AclFilter(
                    Optional.empty(),
                    Optional.empty(),
                    NameFilter.ANY,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    /** A filter for any host. */
    public AclFilter(
            Optional<ResourceType> type,
            Optional<String> name,
            NameFilter names,
            Optional<Principal> principal,
            Optional<AclOperation> operation,
            Optional<AclPermission> permission) {
        this(type, name, names, principal, operation, permission, Optional.empty());
    }

    /** A filter for the ACLs of a resource. */
    public static AclFilter of(ResourceType type, String name, NameFilter names) {
        return new AclFilter(
                Optional.of(type),
                Optional.of(name),
                names,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Returns a copy that matches names differently. Without a name, it selects by pattern type
     * alone.
     */
    public AclFilter with(NameFilter others) {
        return new AclFilter(type, name, others, principal, operation, permission, host);
    }

    /** Returns a copy that matches only this principal. */
    public AclFilter with(Principal who) {
        return new AclFilter(type, name, names, Optional.of(who), operation, permission, host);
    }

    /** Returns a copy that matches only this operation. */
    public AclFilter with(AclOperation what) {
        return new AclFilter(type, name, names, principal, Optional.of(what), permission, host);
    }

    /** Returns a copy that matches only this permission. */
    public AclFilter with(AclPermission which) {
        return new AclFilter(type, name, names, principal, operation, Optional.of(which), host);
    }

    /** Returns a copy that matches only this host. */
    public AclFilter withHost(String where) {
        return new AclFilter(
                type, name, names, principal, operation, permission, Optional.of(where));
    }

    /** Whether every ACL that it can match is {@linkplain AclBinding#isExtended extended}. */
    public boolean isExtended() {
        return host.filter(one -> !one.equals(AclBinding.ANY_HOST)).isPresent()
                || principal.filter(one -> !one.isUser()).isPresent()
                || type.filter(ResourceType::isExtended).isPresent()
                || operation.filter(AclOperation::isExtended).isPresent();
    }

    @Override
    public boolean test(AclBinding binding) {
        return isAnyOr(type, binding.type())
                && names.takes(binding.pattern())
                && (name.isEmpty() || names.takes(binding, name.get()))
                && isAnyOr(principal, binding.principal())
                && isAnyOr(operation, binding.operation())
                && isAnyOr(permission, binding.permission())
                && isAnyOr(host, binding.host());
    }

    private static <T> boolean isAnyOr(Optional<T> chosen, T present) {
        return chosen.isEmpty() || chosen.get().equals(present);
    }
}
