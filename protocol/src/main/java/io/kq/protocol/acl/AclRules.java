package io.kq.protocol.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a set of ACLs as Kafka's authorizer does: an operation that no ACL allows is denied,
 * DENY takes precedence over ALLOW, and some operations imply others ({@link
 * AclOperation#implied}). Immutable and thread-safe.
 *
 * <p>The caller handles super users, and decides whether ACLs are enforced at all.
 */
public final class AclRules {

    /** The rules without any ACL, which deny everything. */
    public static final AclRules NONE =
            new AclRules(Collections.emptyNavigableSet(), Collections.emptyMap(), UserGroups.NONE);

    private final NavigableSet<AclBinding> bindings;
    private final UserGroups groups;

    private final Map<Principal, HostIndex<Map<ResourceType, NameRules>>> byPrincipal;

    /**
     * An index of all ACLs, built on the first check for a client that is allowed if no ACL
     * applies.
     */
    private volatile @Nullable Map<ResourceType, NameRules> ofAll;

    /**
     * The DENY ACLs of all groups by host, built on the first check for a client with unlisted
     * groups.
     */
    private volatile @Nullable HostIndex<Map<ResourceType, NameRules>> groupDenials;

    private AclRules(
            NavigableSet<AclBinding> bindings,
            Map<Principal, HostIndex<Map<ResourceType, NameRules>>> byPrincipal,
            UserGroups groups) {
        this.bindings = bindings;
        this.groups = groups;
        this.byPrincipal = byPrincipal;
    }

    /** Returns the rules for these ACLs. */
    public static AclRules of(Collection<AclBinding> bindings) {
        return NONE.with(bindings, List.of());
    }

    /**
     * Returns a copy with {@code removed} deleted and then {@code added} inserted. It copies the
     * set, and rebuilds the indexes of only the affected principals.
     */
    public AclRules with(Collection<AclBinding> added, Collection<AclBinding> removed) {
        if (added.stream().anyMatch(AclBinding::hasUnknownPart)) {
            throw new IllegalArgumentException("An ACL that contains UNKNOWN cannot be evaluated.");
        }
        NavigableSet<AclBinding> changed = new TreeSet<>(bindings);
        removed.forEach(changed::remove);
        changed.addAll(added);

        Map<Principal, List<AclBinding>> touched = new HashMap<>();
        removed.forEach(binding -> touched.put(binding.principal(), new ArrayList<>()));
        added.forEach(binding -> touched.put(binding.principal(), new ArrayList<>()));
        for (AclBinding binding : changed) {
            List<AclBinding> own = touched.get(binding.principal());
            if (own != null) {
                own.add(binding);
            }
        }
        Map<Principal, HostIndex<Map<ResourceType, NameRules>>> rules = new HashMap<>(byPrincipal);
        touched.forEach((principal, own) -> {
            if (own.isEmpty()) {
                rules.remove(principal);
            } else {
                rules.put(principal, byHost(own));
            }
        });
        return new AclRules(Collections.unmodifiableNavigableSet(changed), rules, groups);
    }

    /** Returns a copy with these memberships. */
    public AclRules with(UserGroups others) {
        return new AclRules(bindings, byPrincipal, others);
    }

    public UserGroups groups() {
        return groups;
    }

    /** The number of ACLs and memberships, which share one limit. */
    public int size() {
        return bindings.size() + groups.memberships().size();
    }

    private static HostIndex<Map<ResourceType, NameRules>> byHost(List<AclBinding> bindings) {
        return new HostIndex<>(bindings, AclRules::byType);
    }

    private static Map<ResourceType, NameRules> byType(Collection<AclBinding> bindings) {
        Map<ResourceType, List<AclBinding>> sorted = new EnumMap<>(ResourceType.class);
        for (AclBinding binding : bindings) {
            sorted.computeIfAbsent(binding.type(), type -> new ArrayList<>()).add(binding);
        }
        Map<ResourceType, NameRules> rules = new EnumMap<>(ResourceType.class);
        sorted.forEach((type, own) -> rules.put(type, NameRules.of(own)));
        return rules;
    }

    /** All ACLs, sorted. */
    public NavigableSet<AclBinding> bindings() {
        return bindings;
    }

    /**
     * Returns what the client may do to the resources of this type. Fast enough to call for every
     * request.
     */
    public Grants grants(AclClient client, ResourceType type) {
        List<NameRules> own = new ArrayList<>(4);
        for (Principal principal : principalsOf(client)) {
            collect(byPrincipal.get(principal), client, type, own);
        }
        if (client.hasUnlistedGroups()) {
            collect(groupDenials(), client, type, own);
        }
        return new Grants(own, client.allowedIfNoAcl() ? ofAll(type) : null);
    }

    private List<Principal> principalsOf(AclClient client) {
        List<Principal> principals = new ArrayList<>();
        principals.add(client.principal());
        principals.add(Principal.ANYBODY);
        if (client.groupsEnabled()) {
            principals.addAll(client.tokenGroups());
            principals.remove(AclClient.UNLISTED_GROUPS);
            principals.addAll(groups.of(client.principal()));
        }
        return principals;
    }

    private HostIndex<Map<ResourceType, NameRules>> groupDenials() {
        HostIndex<Map<ResourceType, NameRules>> index = groupDenials;
        if (index == null) {
            index =
                    byHost(
                            bindings.stream()
                                    .filter(acl -> acl.principal().isGroup())
                                    .filter(acl -> acl.permission() == AclPermission.DENY)
                                    .toList());
            groupDenials = index;
        }
        return index;
    }

    private static void collect(
            @Nullable HostIndex<Map<ResourceType, NameRules>> byHost,
            AclClient client,
            ResourceType type,
            List<NameRules> into) {

        if (byHost != null) {
            byHost.forEachMatch(client, rules -> into.add(ofType(rules, type)));
        }
    }

    private static NameRules ofType(Map<ResourceType, NameRules> rules, ResourceType type) {
        return rules.getOrDefault(type, NameRules.NONE);
    }

    /** Threads that race here build equal indexes. */
    private NameRules ofAll(ResourceType type) {
        Map<ResourceType, NameRules> index = ofAll;
        if (index == null) {
            index = byType(bindings);
            ofAll = index;
        }
        return ofType(index, type);
    }

    /**
     * The client without its address, unless an ACL for it matches that address. Clients with equal
     * results have equal {@link #grants}.
     */
    public AclClient generalize(AclClient client) {
        boolean named =
                principalsOf(client).stream()
                        .map(byPrincipal::get)
                        .anyMatch(hosts -> hosts != null && hosts.matchesAddress(client));
        return named || client.hasUnlistedGroups() ? client : client.withoutAddress();
    }

    /** {@link Grants#allows}, by the ACLs for all hosts. */
    public boolean allows(Principal who, AclOperation operation, ResourceType type, String name) {
        return grants(new AclClient(who, "", false), type).allows(operation, name);
    }

    /** {@link Grants#allowsAny}, by the ACLs for all hosts. */
    public boolean allowsAny(Principal who, AclOperation operation, ResourceType type) {
        return grants(new AclClient(who, "", false), type).allowsAny(operation);
    }

    /** {@link Grants#allowsEach}, by the ACLs for all hosts. */
    public boolean allowsEach(
            Principal who, AclOperation operation, ResourceType type, String start) {
        return grants(new AclClient(who, "", false), type).allowsEach(operation, start);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AclRules that
                && bindings.equals(that.bindings)
                && groups.equals(that.groups);
    }

    @Override
    public int hashCode() {
        return Objects.hash(bindings, groups);
    }

    @Override
    public String toString() {
        return bindings.toString();
    }
}
