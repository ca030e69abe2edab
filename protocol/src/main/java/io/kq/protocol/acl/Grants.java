package io.kq.protocol.acl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one client may do to the resources of one type. Immutable and thread-safe. */
public final class Grants {

    /** The ACLs that match the client's principals and address, including wildcards. */
    private final List<NameRules> own;

    /** The ACLs of all clients, if a resource without any is allowed; otherwise null. */
    private final @Nullable NameRules all;

    Grants(List<NameRules> own, @Nullable NameRules all) {
        this.own = own;
        this.all = all;
    }

    /** Whether the operation is allowed on the resource. Quick enough for each request. */
    public boolean allows(AclOperation operation, String name) {
        int bits = 0;
        for (NameRules rules : own) {
            bits |= rules.about(name);
        }
        return OperationBits.allow(bits, operation) || (all != null && all.about(name) == 0);
    }

    /**
     * Like {@link #allows}, for a name with this prefix that no longer prefix or literal ACL
     * applies to.
     */
    private boolean allowsOthers(AclOperation operation, String prefix) {
        int bits = 0;
        for (NameRules rules : own) {
            bits |= rules.aboutOthers(prefix);
        }
        return OperationBits.allow(bits, operation)
                || (all != null && all.aboutOthers(prefix) == 0);
    }

    /**
     * Whether the operation is allowed for at least one name, whether or not that resource exists.
     */
    public boolean allowsAny(AclOperation operation) {
        return anyDecisionIs(true, operation, "");
    }

    /**
     * Whether the operation is allowed for every name with this prefix, whether or not that
     * resource exists.
     */
    public boolean allowsEach(AclOperation operation, String prefix) {
        return !anyDecisionIs(false, operation, prefix);
    }

    /** Decisions differ only at the names and prefixes of ACLs, so it tries each of those. */
    private boolean anyDecisionIs(boolean wanted, AclOperation operation, String prefix) {
        if (allowsOthers(operation, prefix) == wanted) {
            return true;
        }
        for (NameRules rules : all == null ? own : List.of(all)) {
            for (String name : rules.names()) {
                if (name.startsWith(prefix) && allows(operation, name) == wanted) {
                    return true;
                }
            }
            for (String longer : rules.starts()) {
                if (longer.startsWith(prefix) && allowsOthers(operation, longer) == wanted) {
                    return true;
                }
            }
        }
        return false;
    }
}
