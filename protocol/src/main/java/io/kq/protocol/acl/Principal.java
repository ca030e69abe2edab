package io.kq.protocol.acl;

/**
 * Who asks. Written as Kafka writes it, {@code User:alice}; there is no other type than {@code
 * User}.
 *
 * @param name without the type; never empty
 */
public record Principal(String name) implements Comparable<Principal> {

    /** Who did not say who they are. */
    public static final Principal ANONYMOUS = new Principal("ANONYMOUS");

    /**
     * In a binding: everybody, {@link #ANONYMOUS} too. Nobody is this one: whoever authenticates
     * must refuse the name {@code *}.
     */
    public static final Principal ANYBODY = new Principal("*");

    private static final String TYPE = "User:";

    public Principal {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a principal's name must not be empty");
        }
    }

    /**
     * Reads {@code User:alice}.
     *
     * @throws IllegalArgumentException with a message for a person
     */
    public static Principal parse(String text) {
        if (!text.startsWith(TYPE) || text.length() == TYPE.length()) {
            throw new IllegalArgumentException(
                    "a principal must have the form User:name, not '" + text + "'");
        }
        return new Principal(text.substring(TYPE.length()));
    }

    @Override
    public int compareTo(Principal other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return TYPE + name;
    }
}
