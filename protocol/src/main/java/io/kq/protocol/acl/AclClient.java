package io.kq.protocol.acl;

import java.util.List;

/**
 * The properties of a client that an authorization decision depends on.
 *
 * @param address as {@link java.net.InetAddress#getHostAddress} writes it; if empty, only the ACLs
 *     for all hosts apply
 * @param allowedIfNoAcl whether it may do anything to a resource that no ACL applies to
 * @param groupsEnabled whether the ACLs of its groups apply, stored or from its token
 * @param tokenGroups the groups that its token claims
 * @param rangesEnabled whether the ACLs for address ranges apply
 */
public record AclClient(
        Principal principal,
        String address,
        boolean allowedIfNoAcl,
        boolean groupsEnabled,
        List<Principal> tokenGroups,
        boolean rangesEnabled) {

    /**
     * Marks a token whose identity provider omitted the list of groups. The DENY ACLs of every
     * group then apply.
     */
    public static final Principal UNLISTED_GROUPS = Principal.group("*");

    public AclClient {
        address = Hosts.ofClient(address);
        tokenGroups = groupsEnabled ? List.copyOf(tokenGroups) : List.of();
    }

    /** A client to which no ACL for an address range applies. */
    public AclClient(
            Principal principal,
            String address,
            boolean allowedIfNoAcl,
            boolean groupsEnabled,
            List<Principal> tokenGroups) {
        this(principal, address, allowedIfNoAcl, groupsEnabled, tokenGroups, false);
    }

    /** A client to which no group's ACLs apply. */
    public AclClient(Principal principal, String address, boolean allowedIfNoAcl) {
        this(principal, address, allowedIfNoAcl, false, List.of());
    }

    /** The names of {@link #tokenGroups}. */
    public List<String> tokenGroupNames() {
        return tokenGroups.stream().map(Principal::name).toList();
    }

    boolean hasUnlistedGroups() {
        return tokenGroups.contains(UNLISTED_GROUPS);
    }

    AclClient withoutAddress() {
        return new AclClient(principal, "", allowedIfNoAcl, groupsEnabled, tokenGroups);
    }
}
