package io.kq.metadata.decision;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Matches the resource name patterns of ACLs (literal, prefixed or wildcard) against names and
 * against each other. Pure.
 */
public final class AclPatterns {

    private AclPatterns() {}

    public static boolean isWildcard(AclBinding acl) {
        return acl.pattern() == PatternType.LITERAL && acl.name().equals(AclBinding.ANY_NAME);
    }

    public static boolean isForOneName(AclBinding acl) {
        return acl.pattern() == PatternType.LITERAL && !isWildcard(acl);
    }

    /** Whether the ACL allows an operation on all groups, or on all transactional ids. */
    public static boolean grantsAllApplications(AclBinding acl) {
        return acl.permission() == AclPermission.ALLOW
                && isWildcard(acl)
                && (acl.type() == ResourceType.GROUP
                        || acl.type() == ResourceType.TRANSACTIONAL_ID);
    }

    /**
     * Whether the ACL gives an application a group, transactional id or subject. A wildcard
     * reserves no name, nor does the right to describe a group or to read a schema.
     */
    public static boolean assignsName(AclBinding grant) {
        AclOperation use =
                grant.type() == ResourceType.GROUP ? AclOperation.READ : AclOperation.WRITE;
        return grant.permission() == AclPermission.ALLOW
                && grant.type() != ResourceType.TOPIC
                && grant.type() != ResourceType.CLUSTER
                && !isWildcard(grant)
                && (grant.operation() == use || grant.operation() == AclOperation.ALL);
    }

    /** Returns the prefix that every name matched by the ACL has. It is empty for a wildcard. */
    public static String prefix(AclBinding acl) {
        return isWildcard(acl) ? "" : acl.name();
    }

    public static boolean matches(AclBinding acl, String name) {
        return isForOneName(acl) ? name.equals(acl.name()) : name.startsWith(prefix(acl));
    }

    public static boolean matchesTopic(AclBinding acl, String topic) {
        return acl.type() == ResourceType.TOPIC && matches(acl, topic);
    }

    /** Returns a view of those {@code names} that the ACL matches. Ignores the resource type. */
    public static SortedSet<String> matching(AclBinding acl, NavigableSet<String> names) {
        String last = isForOneName(acl) ? acl.name() : prefix(acl) + Character.MAX_VALUE;
        return names.subSet(prefix(acl), true, last, true);
    }

    /** Whether there is a resource that both ACLs match. */
    public static boolean overlap(AclBinding one, AclBinding other) {
        return one.type() == other.type()
                && (matches(one, prefix(other)) || matches(other, prefix(one)));
    }

    /**
     * Whether {@code acl} denies something that {@code grant} may allow. Ignores operations and
     * hosts.
     */
    public static boolean mayRestrict(AclBinding acl, AclBinding grant) {
        return acl.permission() == AclPermission.DENY
                && overlap(acl, grant)
                && mayBeSameClient(acl.principal(), grant.principal());
    }

    static boolean mayBeSameClient(Principal one, Principal other) {
        return one.equals(other)
                || Stream.of(one, other)
                        .anyMatch(who -> who.isGroup() || who.equals(Principal.ANYBODY));
    }

    /** Returns a copy of the ACL that matches only this literal name. */
    public static AclBinding narrowedTo(AclBinding acl, String name) {
        return new AclBinding(
                acl.type(),
                name,
                PatternType.LITERAL,
                acl.principal(),
                acl.operation(),
                acl.permission(),
                acl.host());
    }
}
