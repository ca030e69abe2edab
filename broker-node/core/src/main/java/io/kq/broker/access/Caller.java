package io.kq.broker.access;

import io.kq.protocol.acl.Principal;
import java.util.List;

/**
 * Who makes a call.
 *
 * @param address the IP address that ACLs apply to: {@code 10.0.0.7}
 * @param clientId as the client calls itself; empty: it does not say
 * @param requestId its name for the call; empty: it gave none
 * @param traceParent by which the call is found in the client's traces, as W3C Trace Context has
 *     it; empty: it gave none
 * @param tokenGroups the groups that its token claims
 */
public record Caller(
        Principal principal,
        String address,
        String clientId,
        String requestId,
        String traceParent,
        List<Principal> tokenGroups) {

    /** A caller without a token. */
    public Caller(
            Principal principal,
            String address,
            String clientId,
            String requestId,
            String traceParent) {
        this(principal, address, clientId, requestId, traceParent, List.of());
    }
}
