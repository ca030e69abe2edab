package io.kq.broker.request.security;

import io.kq.broker.access.AccessConfig;
import io.kq.broker.access.CallerName;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.UserMembership;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes and lists the stored members of the groups that ACLs name. */
public final class MembershipAdmin {

    /** More would not fit into the detail of an audit entry. */
    private static final int AUDITED_MAX = 100;

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final AccessConfig access;

    MembershipAdmin(MetadataSource metadata, MetadataChanges changes, AccessConfig access) {
        this.metadata = metadata;
        this.changes = changes;
        this.access = access;
    }

    /** Why groups have no effect on this node; empty if they have. */
    public Optional<String> warning() {
        return access.groupsApply(metadata.image().cluster())
                ? Optional.empty()
                : Optional.of(
                        "Group ACLs match no client until authorization.groups.enabled is true"
                                + " and the cluster is at metadata.version 8.");
    }

    /** Changes all or none. Replies with the number of changes. */
    public CompletableFuture<Applied<Integer>> alter(
            RequestContext context, UUID requestId, AlterMemberships operation) {
        context.require(Operation.ALTER_USERS);
        Change change =
                new Change(
                        Operation.ALTER_USERS,
                        List.of(Resource.CLUSTER),
                        () -> detail(operation),
                        operation.validateOnly());
        return context.audited(
                change,
                () -> {
                    operation.added().forEach(MembershipAdmin::checkNames);
                    operation.removed().forEach(MembershipAdmin::checkNames);
                    Capability.USER_GROUPS.require(
                            metadata.image().cluster().metadataVersion(), "A user group");
                    return changes.submit(context, requestId, operation);
                });
    }

    /**
     * The memberships, by group and then user.
     *
     * @param after the last one of the previous page
     */
    public Stream<UserMembership> list(RequestContext context, Optional<UserMembership> after) {
        context.require(Operation.DESCRIBE_USERS);
        NavigableSet<UserMembership> all = metadata.image().acls().groups().memberships();
        return after.map(last -> all.tailSet(last, false)).orElse(all).stream();
    }

    private static void checkNames(UserMembership membership) {
        checkName(Principal.GROUP, membership.group());
        checkName(Principal.USER, membership.user());
    }

    private static void checkName(String type, String name) {
        if (CallerName.of(name).isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    type
                            + " names must have 1 to 255 characters and no control character,"
                            + " and must not be blank, '*' or 'ANONYMOUS'.");
        }
        if (name.startsWith("User:") || name.startsWith("Group:")) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Write '" + name + "' without its principal type. Only users can be members.");
        }
    }

    private static String detail(AlterMemberships operation) {
        return (operation.added().size() + operation.removed().size())
                + " change(s): "
                + Stream.concat(
                                operation.added().stream()
                                        .map(one -> "add '" + one.user() + "' to " + one.group()),
                                operation.removed().stream()
                                        .map(one ->
                                                "remove '" + one.user() + "' from " + one.group()))
                        .limit(AUDITED_MAX)
                        .collect(Collectors.joining("; "));
    }
}
