package io.kq.protocol.acl;

/** Which bindings are meant by a name in an {@link AclFilter}. Kafka's words. */
public enum NameFilter {
    /** Those that give this name, literal or as a prefix. */
    ANY,
    /** Literal ones only. */
    LITERAL,
    /** Prefixes only. */
    PREFIXED,
    /** All that hold for the resource of this name. */
    MATCH;

    /** Whether a binding's pattern is meant at all, whatever its name. */
    boolean takes(PatternType pattern) {
        return switch (this) {
            case ANY, MATCH -> true;
            case LITERAL -> pattern == PatternType.LITERAL;
            case PREFIXED -> pattern == PatternType.PREFIXED;
        };
    }

    /** Whether a binding is meant by {@code name}. */
    boolean takes(AclBinding binding, String name) {
        if (this != MATCH) {
            return takes(binding.pattern()) && binding.name().equals(name);
        }
        return switch (binding.pattern()) {
            case LITERAL ->
                    binding.name().equals(name) || binding.name().equals(AclBinding.ANY_NAME);
            case PREFIXED -> name.startsWith(binding.name());
            // It may apply.
            case UNKNOWN -> true;
        };
    }
}
