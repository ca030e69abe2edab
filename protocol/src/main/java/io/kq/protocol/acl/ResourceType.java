package io.kq.protocol.acl;

import static io.kq.protocol.acl.AclOperation.ALL;
import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.kq.protocol.acl.AclOperation.CLUSTER_ACTION;
import static io.kq.protocol.acl.AclOperation.CREATE;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.kq.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;

import java.util.EnumSet;
import java.util.Set;

/** The types of resources that ACLs protect, with Kafka's names. */
public enum ResourceType {
    /** The cluster as a whole. There is one, and its name is {@link #CLUSTER_NAME}. */
    CLUSTER,
    /** A topic, by its name. */
    TOPIC,
    /** A consumer group, by its name. */
    GROUP,
    /** A transactional producer, by its id. */
    TRANSACTIONAL_ID,

    /** A subject of the schema registry, by its name. Kafka has no such type. */
    SUBJECT,

    /** Kafka's type for delegation tokens. Its ACLs are stored, and no request of kq needs them. */
    DELEGATION_TOKEN,

    /** Kafka's type for the owners of delegation tokens. Its ACLs are only stored too. */
    USER,
    /** Only in responses: a value of a later version. */
    UNKNOWN;

    /** The name of the only resource of type {@link #CLUSTER}, as in Kafka. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    /**
     * The operations that requests perform on such a resource, including {@link AclOperation#ALL}.
     */
    public Set<AclOperation> operations() {
        return switch (this) {
            case CLUSTER ->
                    EnumSet.of(
                            ALL,
                            CREATE,
                            ALTER,
                            DESCRIBE,
                            CLUSTER_ACTION,
                            DESCRIBE_CONFIGS,
                            ALTER_CONFIGS,
                            IDEMPOTENT_WRITE);
            case TOPIC ->
                    EnumSet.of(
                            ALL,
                            READ,
                            WRITE,
                            CREATE,
                            DELETE,
                            ALTER,
                            DESCRIBE,
                            DESCRIBE_CONFIGS,
                            ALTER_CONFIGS);
            case GROUP -> EnumSet.of(ALL, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case TRANSACTIONAL_ID -> EnumSet.of(ALL, WRITE, DESCRIBE);
            case SUBJECT ->
                    EnumSet.of(ALL, READ, WRITE, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case DELEGATION_TOKEN, USER, UNKNOWN -> EnumSet.of(ALL);
        };
    }

    /** Whether versions before 0.3.0 lack it. */
    boolean isExtended() {
        return this == DELEGATION_TOKEN || this == USER;
    }
}
