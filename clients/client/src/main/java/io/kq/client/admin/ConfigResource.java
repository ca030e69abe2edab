package io.kq.client.admin;

/**
 * A topic, broker or group whose configs are described or changed.
 *
 * @param name a topic name, a group id or a broker id; empty for {@link #allBrokers}
 */
public record ConfigResource(Type type, String name) {

    /** The kinds of resources that have configs. */
    public enum Type {
        TOPIC,
        BROKER,
        GROUP
    }

    public static ConfigResource topic(String name) {
        return new ConfigResource(Type.TOPIC, name);
    }

    /** A consumer group, which need not exist. */
    public static ConfigResource group(String groupId) {
        return new ConfigResource(Type.GROUP, groupId);
    }

    public static ConfigResource broker(int id) {
        return new ConfigResource(Type.BROKER, Integer.toString(id));
    }

    /** The cluster-wide default, which applies to brokers without their own value. */
    public static ConfigResource allBrokers() {
        return new ConfigResource(Type.BROKER, "");
    }
}
