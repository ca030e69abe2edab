package io.kq.broker.access;

import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.schema.RegistryRecord;
import java.util.Set;
import java.util.function.Supplier;

/** Decides what clients may do: by the ACLs that this node knows now, and the super users. */
public final class Authorizer {

    private final Supplier<AclRules> rules;
    private final Set<Principal> superUsers;

    /**
     * An authorizer.
     *
     * @param rules those of the newest metadata; quick, any thread
     */
    public Authorizer(Supplier<AclRules> rules, Set<Principal> superUsers) {
        this.rules = rules;
        this.superUsers = Set.copyOf(superUsers);
    }

    /** What decisions rest on: as long as it is the same object, they are the same. */
    public Object version() {
        return rules.get();
    }

    /** Whether {@code who} may do it to the resource of this name, there or not. */
    public boolean allows(Principal who, AclOperation operation, ResourceType type, String name) {
        if (type == ResourceType.TOPIC
                && operation == AclOperation.READ
                && name.equals(RegistryRecord.TOPIC)
                && !allowsEach(who, operation, ResourceType.SUBJECT, "")) {
            // That topic holds the schemas of all subjects.
            return false;
        }
        AclRules now = rules.get();
        return superUsers.contains(who)
                || now.allows(who, operation, type, name)
                || (isTopicCreation(operation, type)
                        && now.allows(
                                who, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
    }

    /** As with Kafka: who may create in the cluster may create any topic. */
    private static boolean isTopicCreation(AclOperation operation, ResourceType type) {
        return operation == AclOperation.CREATE && type == ResourceType.TOPIC;
    }

    /** Whether it is allowed for each name that begins with {@code start}. */
    public boolean allowsEach(
            Principal who, AclOperation operation, ResourceType type, String start) {
        return superUsers.contains(who) || rules.get().allowsEach(who, operation, type, start);
    }

    /** Whether there is a name for which it is allowed. */
    public boolean allowsAny(Principal who, AclOperation operation, ResourceType type) {
        return superUsers.contains(who) || rules.get().allowsAny(who, operation, type);
    }
}
