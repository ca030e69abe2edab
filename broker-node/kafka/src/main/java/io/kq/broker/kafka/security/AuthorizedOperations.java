package io.kq.broker.kafka.security;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.protocol.acl.AclOperation;

/** The authorized-operations bit set of KIP-430: bit n is the ACL operation with wire code n. */
public final class AuthorizedOperations {

    private AuthorizedOperations() {}

    /** What the caller may do to the resource. */
    public static int of(RequestContext context, Resource resource) {
        int bits = 0;
        for (AclOperation operation : context.authorizedOperations(resource)) {
            bits |= 1 << code(operation);
        }
        return bits;
    }

    static byte code(AclOperation operation) {
        return switch (operation) {
            case UNKNOWN -> 0;
            case ALL -> 2;
            case READ -> 3;
            case WRITE -> 4;
            case CREATE -> 5;
            case DELETE -> 6;
            case ALTER -> 7;
            case DESCRIBE -> 8;
            case CLUSTER_ACTION -> 9;
            case DESCRIBE_CONFIGS -> 10;
            case ALTER_CONFIGS -> 11;
            case IDEMPOTENT_WRITE -> 12;
            case CREATE_TOKENS -> 13;
            case DESCRIBE_TOKENS -> 14;
            case TWO_PHASE_COMMIT -> 15;
        };
    }
}
