package io.kq.broker.request;

import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Authorizer;
import io.kq.broker.access.Caller;
import io.kq.broker.clients.KnownClients;
import io.kq.broker.quota.ClientQuotas;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node's ACLs, quotas and audit log, without a node. {@link #ROOT} is the only super user. */
public final class TestPolicy {

    public static final String ROOT = "root";

    private volatile AclRules acls = AclRules.NONE;
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private final List<String> audited = new CopyOnWriteArrayList<>();
    private final RequestPolicy policy;

    public TestPolicy() {
        this(Clock.system());
    }

    public TestPolicy(Clock clock) {
        policy =
                new RequestPolicy(
                        Optional.of(
                                new Authorizer(
                                        () -> acls,
                                        Set.of(new Principal(ROOT)),
                                        false,
                                        () -> true,
                                        () -> true)),
                        new AccessRecord(new AuditLog(clock, audited::add)),
                        new ClientQuotas(() -> image.quotas(), clock),
                        new LogTraffic(),
                        new KnownClients(1 << 20, topic -> true, clock),
                        clock);
    }

    /** An ACL that allows the operation on exactly this resource. */
    public static AclBinding acl(String user, AclOperation operation, Resource resource) {
        return new AclBinding(
                resource.type(),
                resource.name(),
                PatternType.LITERAL,
                new Principal(user),
                operation,
                AclPermission.ALLOW);
    }

    public TestPolicy allow(String user, AclOperation operation, Resource resource) {
        return add(acl(user, operation, resource));
    }

    public TestPolicy add(AclBinding binding) {
        acls = acls.with(List.of(binding), List.of());
        return this;
    }

    public TestPolicy revoke(String user, AclOperation operation, Resource resource) {
        acls = acls.with(List.of(), List.of(acl(user, operation, resource)));
        return this;
    }

    public TestPolicy quota(String user, QuotaKind kind, double rate) {
        QuotaEntity entity = new QuotaEntity(Optional.of(user), Optional.empty());
        image =
                ImageTransition.applyStrictly(
                                image,
                                List.of(new QuotaChanged(entity, kind.key(), Optional.of(rate))))
                        .after();
        return this;
    }

    /** The context of a Kafka request by the user. */
    public RequestContext context(String user) {
        return policy.context(origin(user), false, ListenerRole.PLAIN);
    }

    /** A Kafka request by the user from 10.0.0.7, with the client id {@code test}. */
    public static RequestOrigin origin(String user) {
        Caller caller = new Caller(new Principal(user), "10.0.0.7", "test", "", "");
        return new RequestOrigin(
                caller, RequestOrigin.Protocol.KAFKA, "", "kafka/Test", user, false, "");
    }

    public RequestPolicy policy() {
        return policy;
    }

    /** The audit log so far, as JSON lines. A repeated denial or commit appears once. */
    public List<String> auditLines() {
        return List.copyOf(audited);
    }
}
