package io.kq.broker.request;

import io.kq.protocol.acl.ResourceType;
import java.util.Locale;

/** What a request acts on, as ACLs name it. The resource need not exist. */
public record Resource(ResourceType type, String name) implements Comparable<Resource> {

    public static final Resource CLUSTER =
            new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    public static Resource topic(String name) {
        return new Resource(ResourceType.TOPIC, name);
    }

    public static Resource group(String id) {
        return new Resource(ResourceType.GROUP, id);
    }

    public static Resource transactionalId(String id) {
        return new Resource(ResourceType.TRANSACTIONAL_ID, id);
    }

    /** A subject of the schema registry. */
    public static Resource subject(String name) {
        return new Resource(ResourceType.SUBJECT, name);
    }

    /** What the registry's settings for a subject belong to: the cluster, for the global ones. */
    public static Resource schemaConfig(String subject) {
        return subject.isEmpty() ? CLUSTER : subject(subject);
    }

    /** The form in the audit log: {@code topic:orders}, or {@code cluster}. */
    @Override
    public String toString() {
        String kind = type.name().toLowerCase(Locale.ROOT);
        return type == ResourceType.CLUSTER ? kind : kind + ":" + name;
    }

    /** Clients choose the hash codes, and a hash map stays fast only if it can order equal ones. */
    @Override
    public int compareTo(Resource other) {
        int byType = type.compareTo(other.type);
        return byType != 0 ? byType : name.compareTo(other.name);
    }
}
