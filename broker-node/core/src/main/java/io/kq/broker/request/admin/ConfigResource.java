package io.kq.broker.request.admin;

import io.kq.broker.request.Resource;

/**
 * What has configs.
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

    /** What ACLs on these configs name. */
    Resource aclResource() {
        return switch (type) {
            case TOPIC -> Resource.topic(name);
            case GROUP -> Resource.group(name);
            case BROKER -> Resource.CLUSTER;
        };
    }
}
