package io.kq.broker.login;

import io.kq.broker.access.Caller;
import io.kq.broker.access.VerifiedToken;
import io.kq.protocol.acl.Principal;
import java.util.List;
import java.util.Optional;

/**
 * An authenticated client.
 *
 * @param login empty: the client is anonymous, or its certificate names it
 * @param hasNodeCertificate whether it is named by a certificate that the node port accepts
 */
public record Identity(
        Principal principal,
        Optional<Login> login,
        boolean hasNodeCertificate,
        List<Principal> tokenGroups) {

    public static final Identity ANONYMOUS =
            new Identity(Principal.ANONYMOUS, Optional.empty(), false, List.of());

    static Identity of(Principal principal, Login login) {
        return new Identity(principal, Optional.of(login), false, List.of());
    }

    static Identity of(VerifiedToken token, Login login) {
        return new Identity(token.principal(), Optional.of(login), false, token.groups());
    }

    /** This client as the sender of one request. */
    public Caller caller(String address, String clientId, String requestId, String traceParent) {
        return new Caller(principal, address, clientId, requestId, traceParent, tokenGroups);
    }
}
