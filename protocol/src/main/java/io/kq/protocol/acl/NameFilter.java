package io.kq.protocol.acl;

/** How an {@link AclFilter} matches its resource name, as with Kafka's pattern types. */
public enum NameFilter {
    /** ACLs with this name, whether literal or prefixed. */
    ANY,
    /** Only literal ACLs. */
    LITERAL,
    /** Only prefixed ACLs. */
    PREFIXED,
    /** All ACLs that apply to the resource of this name, including wildcards and prefixes. */
    MATCH;

    /** Whether this filter matches the pattern type, regardless of the name. */
    boolean takes(PatternType pattern) {
        return switch (this) {
            case ANY, MATCH -> true;
            case LITERAL -> pattern == PatternType.LITERAL;
            case PREFIXED -> pattern == PatternType.PREFIXED;
        };
    }

    /** Whether this filter matches the ACL for {@code name}. */
    boolean takes(AclBinding binding, String name) {
        if (this != MATCH) {
            return takes(binding.pattern()) && binding.name().equals(name);
        }
        return switch (binding.pattern()) {
            case LITERAL ->
                    binding.name().equals(name) || binding.name().equals(AclBinding.ANY_NAME);
            case PREFIXED -> name.startsWith(binding.name());
            // An unknown pattern type may apply to the name.
            case UNKNOWN -> true;
        };
    }
}
