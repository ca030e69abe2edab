package io.kq.broker.rpc.access;

import io.kq.broker.request.Denial;
import io.kq.broker.request.ListenerRole;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Resource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * How one gRPC method is held to its {@link Operation}.
 *
 * @param resources what a request names
 */
record AccessRule<Q>(Operation operation, Check check, Function<Q, List<Resource>> resources)
        implements ListenerRole {

    /** Who authorizes and audits a call. */
    enum Check {
        /** The gate rejects the whole call before the service runs, and audits it. */
        CALL,
        /** The service rejects or omits single items. The gate audits the call. */
        ITEM,
        /** As CALL, but the operation audits: the gate would log a secret or a whole schema. */
        CALL_WITH_SECRETS
    }

    /** Whether the gate writes the call's audit entry. */
    boolean isAuditedByGate() {
        return check != Check.CALL_WITH_SECRETS && operation.audit() != Operation.Audit.NONE;
    }

    /** The gates audit a call with its request's text, and charge whole frames to the quota. */
    @Override
    public boolean accountsFor(Operation performed) {
        boolean sameQuota =
                performed.quota().isPresent() && performed.quota().equals(operation.quota());
        return (performed == operation || sameQuota) && check != Check.CALL_WITH_SECRETS;
    }

    /** A resource that the caller may not describe is reported as missing. */
    @Override
    public RejectedException present(Denial denial) {
        if (denial.named() && denial.operation() == AclOperation.DESCRIBE) {
            if (denial.resource().type() == ResourceType.TOPIC) {
                return hidden(ErrorCode.TOPIC_NOT_FOUND, "Topic", denial);
            }
            if (denial.resource().type() == ResourceType.GROUP) {
                return hidden(ErrorCode.GROUP_NOT_FOUND, "Consumer group", denial);
            }
        }
        return denial.rejection();
    }

    private static RejectedException hidden(ErrorCode code, String kind, Denial denial) {
        String name = denial.resource().name();
        String principal = denial.principal().toString();
        return new RejectedException(
                code,
                kind + " '" + name + "' does not exist, or " + principal + " may not see it.",
                true,
                Map.of("name", name, "principal", principal));
    }
}
