package io.kq.mirror.compare;

import io.kq.mirror.source.AccessSettings;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who may do what on one cluster, by the rules of Kafka's standard authorizer and kq's groups.
 * Pure.
 */
final class AccessModel {
    /** Ends the name that stands for all others with its prefix. No ACL can contain it. */
    static final String OTHERS = "\t";

    private final Collection<AclBinding> acls;
    private final boolean allowsIfNoAcl;
    private final boolean groupsApply;
    private final Set<Principal> superUsers;
    private final Map<Principal, List<Rule>> rules = new HashMap<>();
    private final Map<Principal, List<Principal>> groups = new HashMap<>();

    /** A resource, which need not exist. */
    record Resource(ResourceType type, String name) {
        boolean isMatchedBy(AclBinding acl) {
            return acl.type() == type
                    && (acl.pattern() == PatternType.PREFIXED
                            ? name.startsWith(acl.name())
                            : acl.name().equals(name) || acl.name().equals(AclBinding.ANY_NAME));
        }

        @Override
        public String toString() {
            return type + " '" + name.replace(OTHERS, "*") + "'";
        }
    }

    /** An ACL that has an effect. */
    record Rule(AclBinding acl, HostSpan hosts) {
        private boolean covers(AclOperation operation) {
            AclOperation named = acl.operation();
            if (named == AclOperation.ALL || named == operation) {
                return true;
            }
            return acl.permission() == AclPermission.ALLOW
                    && switch (named) {
                        case READ, WRITE, DELETE, ALTER -> operation == AclOperation.DESCRIBE;
                        case ALTER_CONFIGS -> operation == AclOperation.DESCRIBE_CONFIGS;
                        default -> false;
                    };
        }
    }

    /** All parts of the settings must be known. */
    AccessModel(
            Collection<AclBinding> acls,
            Collection<UserMembership> memberships,
            AccessSettings settings) {
        this.acls = acls;
        this.allowsIfNoAcl = settings.allowsIfNoAcl().orElseThrow();
        this.groupsApply = settings.groupsApply().orElseThrow();
        this.superUsers = settings.superUsers().orElseThrow();
        for (AclBinding acl : acls) {
            Principal who = acl.principal();
            if (who.isUser() || (who.isGroup() && groupsApply)) {
                HostSpan.of(acl, settings.rangesApply().orElseThrow())
                        .ifPresent(hosts ->
                                rules.computeIfAbsent(who, first -> new ArrayList<>())
                                        .add(new Rule(acl, hosts)));
            }
        }
        for (UserMembership one : memberships) {
            groups.computeIfAbsent(new Principal(one.user()), first -> new ArrayList<>())
                    .add(Principal.group(one.group()));
        }
    }

    /** Those that may be treated differently from {@link Principal#ANYBODY}. */
    Stream<Principal> principals() {
        return Stream.of(rules.keySet(), groups.keySet(), superUsers).flatMap(Set::stream);
    }

    boolean groupsApply() {
        return groupsApply;
    }

    boolean isSuperUser(Principal who) {
        return superUsers.contains(who);
    }

    /** Whether everybody may do everything to it. */
    boolean isOpen(Resource resource) {
        return allowsIfNoAcl && acls.stream().noneMatch(resource::isMatchedBy);
    }

    /** A group stands for a user whose token names only that group. */
    Set<Rule> rulesOf(Principal who) {
        return Stream.concat(
                        Stream.of(who, Principal.ANYBODY),
                        groups.getOrDefault(who, List.of()).stream())
                .flatMap(one -> rules.getOrDefault(one, List.of()).stream())
                .collect(Collectors.toSet());
    }

    /** By the rules of one principal for one resource. */
    static boolean allows(List<Rule> rules, AclOperation operation, BigInteger address) {
        boolean allowed = false;
        for (Rule rule : rules) {
            if (rule.covers(operation) && rule.hosts().contains(address)) {
                if (rule.acl().permission() == AclPermission.DENY) {
                    return false;
                }
                allowed = true;
            }
        }
        return allowed;
    }
}
