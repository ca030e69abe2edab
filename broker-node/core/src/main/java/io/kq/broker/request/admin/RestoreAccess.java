package io.kq.broker.request.admin;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.ResourceType;
import java.util.Optional;

/**
 * Authorizes restoring a topic's records under a name, by an undelete or from a restore point. ACLs
 * apply to names, so a caller's current permissions on a name do not prove that it may read an
 * earlier topic of that name.
 *
 * @param restricted whether a restore also needs Alter on the cluster. If empty, the default from
 *     the time of the cluster's creation applies.
 * @param opensUnlistedTopics whether everyone may read a topic that no ACL applies to
 */
record RestoreAccess(Optional<Boolean> restricted, boolean opensUnlistedTopics) {

    static RestoreAccess of(Settings settings) {
        return new RestoreAccess(
                settings.find(AccessKeys.AUTHORIZATION_RESTORE_RESTRICTED),
                settings.get(AccessKeys.AUTHORIZATION_ENABLED)
                        && settings.get(AccessKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND));
    }

    /**
     * Checks that the caller may restore the topic {@code name} as {@code newName}.
     *
     * @throws RejectedException PERMISSION_DENIED, FAILED_PRECONDITION
     */
    void require(RequestContext context, String name, String newName, MetadataImage image) {
        context.require(Operation.RESTORE_TOPICS, Resource.topic(newName));
        context.require(Operation.DELETE_TOPICS, Resource.topic(name));
        if (!name.equals(newName)) {
            // The ACLs of the new name will apply to the records, so the caller must already be
            // allowed to read them.
            context.require(Operation.FETCH, Resource.topic(name));
        }
        boolean byDefault =
                AccessKeys.AUTHORIZATION_RESTORE_RESTRICTED
                        .changedDefaultIn(image.cluster())
                        .orElse(false);
        if (restricted.orElse(byDefault)) {
            // This needs Alter on the cluster. Such a caller may change ACLs, so a restore gives it
            // no new access.
            context.require(Operation.RESTORE_TOPICS, Resource.CLUSTER);
        }
        if (opensUnlistedTopics && hasAcl(name, image) && !hasAcl(newName, image)) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Every client could read the records of '"
                            + name
                            + "' as '"
                            + newName
                            + "', because no ACL applies to that name and"
                            + " allow.everyone.if.no.acl.found is true. Add an ACL for it first.");
        }
    }

    private static boolean hasAcl(String topic, MetadataImage image) {
        AclFilter filter = AclFilter.of(ResourceType.TOPIC, topic, NameFilter.MATCH);
        return image.acls().bindings().stream().anyMatch(filter);
    }
}
