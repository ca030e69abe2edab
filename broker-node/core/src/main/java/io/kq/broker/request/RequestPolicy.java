package io.kq.broker.request;

import io.kq.broker.access.Authorizer;
import io.kq.broker.access.Caller;
import io.kq.broker.clients.KnownClients;
import io.kq.broker.quota.ClientQuotas;
import io.kq.broker.quota.Spender;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Clock;
import java.util.Optional;
import java.util.Set;

/**
 * A node's ACLs, audit log and quotas, shared by all client listeners. Any thread.
 *
 * @param authorizer empty: every authenticated client may do everything
 * @param traffic records how long clients were throttled
 */
public record RequestPolicy(
        Optional<Authorizer> authorizer,
        AccessRecord record,
        ClientQuotas quotas,
        LogTraffic traffic,
        KnownClients clients,
        Clock clock) {

    private static final Authorizer DENY_ALL =
            new Authorizer(() -> AclRules.NONE, Set.of(), false, () -> false, () -> false);

    /**
     * The context of an authenticated client's request, without a deadline.
     *
     * @param hasNodeCertificate ACLs do not apply to such a client: it could use the node port
     */
    public RequestContext context(
            RequestOrigin origin, boolean hasNodeCertificate, ListenerRole role) {
        return RequestContext.ofClient(
                origin, this, hasNodeCertificate ? null : authorizer.orElse(null), role);
    }

    /** The context of a request that precedes authentication. It is denied everything. */
    public RequestContext unauthenticated(RequestOrigin origin) {
        return RequestContext.ofClient(origin, this, DENY_ALL, ListenerRole.PLAIN);
    }

    /** Opens the client's share of a quota. The caller closes it. */
    public Spender spender(QuotaKind kind, Caller client) {
        // A longer id cannot have a quota of its own, and would only take memory.
        String id = client.clientId();
        String bounded = id.substring(0, Math.min(id.length(), QuotaEntity.NAME_MAX));
        return quotas.spender(kind, client.principal().name(), bounded);
    }
}
