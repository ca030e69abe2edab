package io.kq.broker.request.admin;

import io.kq.broker.request.Resource;

/**
 * A topic, group or broker whose configs are described or changed.
 *
 * @param name a topic's name, a group's id or a broker's id; empty for the defaults of all brokers
 */
public record ConfigResource(Type type, String name) {

    /** The kinds of resource that have configs. */
    public enum Type {
        TOPIC,
        BROKER,
        GROUP
    }

    /** The resource whose ACLs protect these configs. */
    Resource aclResource() {
        return switch (type) {
            case TOPIC -> Resource.topic(name);
            case GROUP -> Resource.group(name);
            case BROKER -> Resource.CLUSTER;
        };
    }
}
