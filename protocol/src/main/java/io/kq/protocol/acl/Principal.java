package io.kq.protocol.acl;

/**
 * The identity of a client, written as in Kafka: {@code User:alice}.
 *
 * @param name the name without the type; never empty
 * @param type {@link #USER} for every client. An ACL may also name a {@link #GROUP}; with another
 *     type it applies to no client.
 */
public record Principal(String name, String type) implements Comparable<Principal> {

    /** The type of every client. */
    public static final String USER = "User";

    /** In an ACL: the users whose token or stored membership names the group. */
    public static final String GROUP = "Group";

    /** The principal of a client that has not authenticated. */
    public static final Principal ANONYMOUS = new Principal("ANONYMOUS");

    /**
     * The wildcard, which in an ACL matches every client, including {@link #ANONYMOUS}. No client
     * may have this principal, so an authenticator must reject the name {@code *}.
     */
    public static final Principal ANYBODY = new Principal("*");

    public Principal {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a principal's name must not be empty");
        }
        if (type.isEmpty() || type.contains(":")) {
            throw new IllegalArgumentException("'" + type + "' is not a valid principal type");
        }
    }

    /** A user. */
    public Principal(String name) {
        this(name, USER);
    }

    /** A group of users. */
    public static Principal group(String name) {
        return new Principal(name, GROUP);
    }

    /**
     * Parses a principal such as {@code User:alice}.
     *
     * @throws IllegalArgumentException if it is malformed, with a human-readable message
     */
    public static Principal parse(String text) {
        int colon = text.indexOf(':');
        if (colon <= 0 || colon == text.length() - 1) {
            throw new IllegalArgumentException(
                    "a principal must have the form User:name, not '" + text + "'");
        }
        return new Principal(text.substring(colon + 1), text.substring(0, colon));
    }

    /** Whether a client can be this principal. */
    public boolean isUser() {
        return type.equals(USER);
    }

    /** Whether a client can be a member of this principal. */
    public boolean isGroup() {
        return type.equals(GROUP);
    }

    @Override
    public int compareTo(Principal other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : type.compareTo(other.type);
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
