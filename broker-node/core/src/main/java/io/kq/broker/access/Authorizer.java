package io.kq.broker.access;

import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Grants;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.schema.RegistryRecord;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Decides what clients may do: by the ACLs that this node knows now, and the super users. */
public final class Authorizer {

    private final Supplier<AclRules> rules;
    private final Set<Principal> superUsers;
    private final boolean allowsIfNoAcl;
    private final BooleanSupplier groupsEnabled;
    private final BooleanSupplier rangesEnabled;
    private volatile Version version = new Version(AclRules.NONE, false, false);

    private record Version(Object rules, boolean groups, boolean ranges) {}

    /**
     * An authorizer.
     *
     * @param rules those of the newest metadata; quick, any thread
     * @param allowsIfNoAcl whether anybody may do anything to a resource that no ACL applies to
     * @param groupsEnabled whether the ACLs of {@code Group:} principals apply
     * @param rangesEnabled whether the ACLs for address ranges apply
     */
    public Authorizer(
            Supplier<AclRules> rules,
            Set<Principal> superUsers,
            boolean allowsIfNoAcl,
            BooleanSupplier groupsEnabled,
            BooleanSupplier rangesEnabled) {
        this.rangesEnabled = rangesEnabled;
        this.groupsEnabled = groupsEnabled;
        this.allowsIfNoAcl = allowsIfNoAcl;
        this.rules = rules;
        this.superUsers = Set.copyOf(superUsers);
    }

    /** What decisions rest on: as long as it is the same object, they are the same. */
    @SuppressWarnings("ReferenceEquality")
    public Object version() {
        Object acls = rules.get();
        boolean groups = groupsEnabled.getAsBoolean();
        boolean ranges = rangesEnabled.getAsBoolean();
        Version last = version;
        if (last.rules() != acls || last.groups() != groups || last.ranges() != ranges) {
            last = new Version(acls, groups, ranges);
            version = last;
        }
        return last;
    }

    /** Whether {@code who} may do it to the resource of this name, there or not. */
    public boolean allows(Caller who, AclOperation operation, ResourceType type, String name) {
        if (type == ResourceType.TOPIC
                && operation == AclOperation.READ
                && name.equals(RegistryRecord.TOPIC)
                && !allowsEach(who, operation, ResourceType.SUBJECT, "")) {
            // That topic holds the schemas of all subjects.
            return false;
        }
        return isSuperUser(who)
                || grants(who, type).allows(operation, name)
                || (isTopicCreation(operation, type)
                        && grants(who, ResourceType.CLUSTER)
                                .allows(operation, ResourceType.CLUSTER_NAME));
    }

    /** The caller as ACLs see it; empty for a super user. */
    public Optional<AclClient> restricted(Caller who) {
        return isSuperUser(who) ? Optional.empty() : Optional.of(client(who));
    }

    private boolean isSuperUser(Caller who) {
        return superUsers.contains(who.principal());
    }

    private AclClient client(Caller who) {
        return new AclClient(
                who.principal(),
                who.address(),
                allowsIfNoAcl,
                groupsEnabled.getAsBoolean(),
                who.tokenGroups(),
                rangesEnabled.getAsBoolean());
    }

    private Grants grants(Caller who, ResourceType type) {
        return rules.get().grants(client(who), type);
    }

    /** As with Kafka: who may create in the cluster may create any topic. */
    private static boolean isTopicCreation(AclOperation operation, ResourceType type) {
        return operation == AclOperation.CREATE && type == ResourceType.TOPIC;
    }

    /** Whether it is allowed for each name that begins with {@code start}. */
    public boolean allowsEach(Caller who, AclOperation operation, ResourceType type, String start) {
        return isSuperUser(who) || grants(who, type).allowsEach(operation, start);
    }

    /** Whether there is a name for which it is allowed. */
    public boolean allowsAny(Caller who, AclOperation operation, ResourceType type) {
        return isSuperUser(who) || grants(who, type).allowsAny(operation);
    }
}
