package io.kq.broker.request.security;

import io.kq.broker.access.CallerName;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.image.UsersImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Balancing;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.scram.ScramCredentialInfo;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes and lists the SCRAM credentials of users. No salt or key is returned or audited. */
public final class UserAdmin {

    private static final Logger LOG = LoggerFactory.getLogger(UserAdmin.class);

    private final MetadataSource metadata;
    private final MetadataChanges changes;

    UserAdmin(MetadataSource metadata, MetadataChanges changes) {
        this.metadata = metadata;
        this.changes = changes;
    }

    /** Changes the credentials of one user, all or none. */
    public CompletableFuture<Applied<Integer>> alter(
            RequestContext context, UUID requestId, AlterScramCredentials operation) {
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
                    if (CallerName.of(operation.user()).isEmpty()) {
                        throw new RejectedException(
                                ErrorCode.UNACCEPTABLE_CREDENTIAL,
                                "A user name must have 1 to 255 characters and no control"
                                        + " character, and must not be blank, '*' or 'ANONYMOUS'.");
                    }
                    // A controller that runs an older release does not know the forwarded call.
                    Capability.SCRAM_USERS.require(
                            metadata.image().cluster().metadataVersion(), "SCRAM");
                    return changes.submit(context, requestId, operation);
                });
    }

    /**
     * The credentials of each user, by name.
     *
     * @param after the last user of the previous page; empty: from the first
     */
    public Stream<List<ScramCredentialInfo>> list(RequestContext context, String after) {
        context.require(Operation.DESCRIBE_USERS);
        UsersImage users = metadata.image().users();
        return users.byName().tailMap(after, false).keySet().stream()
                .map(user -> describe(users, user));
    }

    /** The credentials of one user; empty: there is no such user. */
    public List<ScramCredentialInfo> describe(RequestContext context, String user) {
        context.require(Operation.DESCRIBE_USERS);
        return describe(metadata.image().users(), user);
    }

    private static List<ScramCredentialInfo> describe(UsersImage users, String user) {
        return users.of(user).values().stream()
                .map(credential ->
                        new ScramCredentialInfo(
                                user, credential.mechanism(), credential.iterations()))
                .toList();
    }

    /**
     * The part of a backup that a client gets. Passwords can be guessed from the users' keys, so
     * exporting those needs the permission to replace them.
     *
     * @param withCredentials false for a client that cannot read them, group configs or the
     *     balancer's state
     */
    public static ClusterBackup exported(
            RequestContext context, ClusterBackup backup, boolean withCredentials) {
        Rules rules = backup.rules();
        if (withCredentials && !rules.credentials().isEmpty()) {
            context.require(Operation.ALTER_USERS);
        }
        if (withCredentials
                || (rules.credentials().isEmpty()
                        && rules.groupConfigs().isEmpty()
                        && rules.mirrors().isEmpty()
                        && rules.memberships().isEmpty()
                        && rules.balancing().equals(Balancing.OFF)
                        && backup.tiers().equals(ClusterBackup.Tiers.NONE))) {
            return backup;
        }
        LOG.warn(
                "Exported a backup without SCRAM users, group configs and balancer state: upgrade"
                        + " the client that takes it principal={} address={}",
                context.caller().principal(),
                context.caller().address());
        return new ClusterBackup(
                backup.clusterId(),
                backup.takenAtMillis(),
                new Rules(
                        rules.featureLevels(),
                        rules.acls(),
                        rules.quotas(),
                        rules.brokerSettings()),
                backup.topics(),
                backup.groups());
    }

    private static String detail(AlterScramCredentials operation) {
        return operation.changes().entrySet().stream()
                .map(change ->
                        (change.getValue().isPresent() ? "set " : "delete ")
                                + change.getKey().saslName())
                .collect(Collectors.joining(", ", "user '" + operation.user() + "': ", ""));
    }
}
