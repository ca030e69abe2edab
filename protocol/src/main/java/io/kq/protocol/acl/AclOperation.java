package io.kq.protocol.acl;

import java.util.EnumSet;
import java.util.Set;

/** What is done to a resource. Kafka's names, and what they mean there. */
public enum AclOperation {
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    /** What nodes ask of each other. */
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    /** To write with sequence numbers, whatever the topic. */
    IDEMPOTENT_WRITE,
    /** In a binding: each of the others. */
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
     * What whoever is allowed this one may do besides. Being denied it implies this for {@link
     * #ALL} only.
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
