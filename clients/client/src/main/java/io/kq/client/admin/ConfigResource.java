package io.kq.client.admin;

/**
 * What has configs.
 *
 * @param name a topic's name, a group's id or a broker's id; empty: all brokers that have nothing
 *     of their own
 */
public record ConfigResource(Type type, String name) {

    /** Kinds of what has configs. */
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

    /** What counts for each broker that was given nothing of its own. */
    public static ConfigResource allBrokers() {
        return new ConfigResource(Type.BROKER, "");
    }
}
