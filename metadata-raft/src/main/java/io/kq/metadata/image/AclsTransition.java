package io.kq.metadata.image;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.UserGroups;
import io.kq.protocol.acl.UserMembership;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link ImageTransition} that applies ACL and group membership records. It collects
 * the changes, so that the ACL index is rebuilt only once per batch. Each method that applies a
 * record returns whether it had an effect.
 */
final class AclsTransition {

    private final AclRules before;

    /** The ACLs to add, none of which is in {@link #before}. */
    private final Set<AclBinding> created = new TreeSet<>();

    /** The ACLs to remove, all of which are in {@link #before}. */
    private final Set<AclBinding> deleted = new TreeSet<>();

    /** A mutable copy of the memberships, or null until the first change. */
    private @Nullable Set<UserMembership> memberships;

    AclsTransition(AclRules before) {
        this.before = before;
    }

    boolean create(AclBinding binding) {
        return before.bindings().contains(binding) ? deleted.remove(binding) : created.add(binding);
    }

    boolean delete(AclBinding binding) {
        return before.bindings().contains(binding) ? deleted.add(binding) : created.remove(binding);
    }

    boolean change(UserMembership membership, boolean present) {
        if (memberships == null) {
            memberships = new TreeSet<>(before.groups().memberships());
        }
        return present ? memberships.add(membership) : memberships.remove(membership);
    }

    AclRules rules() {
        AclRules rules =
                created.isEmpty() && deleted.isEmpty() ? before : before.with(created, deleted);
        return memberships == null ? rules : rules.with(new UserGroups(memberships));
    }
}
