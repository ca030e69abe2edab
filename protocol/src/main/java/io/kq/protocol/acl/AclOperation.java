package io.kq.protocol.acl;

import java.util.EnumSet;
import java.util.Set;

/** An operation on a resource. The names and their meanings are Kafka's. */
public enum AclOperation {
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    /** Requests between nodes. */
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    /** Idempotent writes, on any topic. */
    IDEMPOTENT_WRITE,
    /** In an ACL, all operations. */
    ALL,
    /** Kafka's, for delegation tokens. No request of kq needs it. */
    CREATE_TOKENS,
    /** Kafka's, for delegation tokens. No request of kq needs it. */
    DESCRIBE_TOKENS,
    /** Kafka's, for two-phase commits. No request of kq needs it. */
    TWO_PHASE_COMMIT,
    /** Only in responses: a value of a later version. */
    UNKNOWN;

    /**
     * Returns the operations that allowing this one also allows. A denial extends to them only for
     * {@link #ALL}.
     */
    public Set<AclOperation> implied() {
        return switch (this) {
            case READ, WRITE, DELETE, ALTER -> EnumSet.of(DESCRIBE);
            case ALTER_CONFIGS -> EnumSet.of(DESCRIBE_CONFIGS);
            case ALL -> EnumSet.complementOf(EnumSet.of(ALL, UNKNOWN));
            case CREATE,
                    DESCRIBE,
                    CLUSTER_ACTION,
                    DESCRIBE_CONFIGS,
                    IDEMPOTENT_WRITE,
                    CREATE_TOKENS,
                    DESCRIBE_TOKENS,
                    TWO_PHASE_COMMIT,
                    UNKNOWN ->
                    EnumSet.noneOf(AclOperation.class);
        };
    }

    /** Whether versions before 0.3.0 lack it. */
    boolean isExtended() {
        return this == CREATE_TOKENS || this == DESCRIBE_TOKENS || this == TWO_PHASE_COMMIT;
    }
}
