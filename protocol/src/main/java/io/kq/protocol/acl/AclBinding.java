package io.kq.protocol.acl;

import io.kq.protocol.TopicName;
import java.util.Comparator;
import java.util.Optional;

/**
 * One ACL: {@code principal} is allowed, or denied, {@code operation} on the resources that the
 * type, name and pattern name. Ordered by resource, then principal.
 */
public record AclBinding(
        ResourceType type,
        String name,
        PatternType pattern,
        Principal principal,
        AclOperation operation,
        AclPermission permission)
        implements Comparable<AclBinding> {

    /** The literal name that stands for all resources of the type. */
    public static final String ANY_NAME = "*";

    private static final int NAME_MAX = 255;
    private static final int PRINCIPAL_MAX = 512;
    private static final String SEPARATOR = "\t";

    private static final Comparator<AclBinding> ORDER =
            Comparator.comparing(AclBinding::type)
                    .thenComparing(AclBinding::name)
                    .thenComparing(AclBinding::pattern)
                    .thenComparing(AclBinding::principal)
                    .thenComparing(AclBinding::operation)
                    .thenComparing(AclBinding::permission);

    /**
     * Says for a person what is wrong with it, or empty if nothing is. {@link AclRules} takes such
     * ones too: this is asked before a binding is made.
     */
    public Optional<String> problem() {
        Optional<String> problem = nameProblem();
        if (problem.isPresent()) {
            return problem;
        }
        if (!type.operations().contains(operation)) {
            return Optional.of(
                    "a resource of type "
                            + type
                            + " has no operation "
                            + operation
                            + ", only "
                            + type.operations());
        }
        return lineProblem("a principal", principal.name(), PRINCIPAL_MAX);
    }

    private Optional<String> nameProblem() {
        if (name.isEmpty()) {
            return Optional.of("the name of a resource must not be empty");
        }
        if (type == ResourceType.CLUSTER) {
            return name.equals(ResourceType.CLUSTER_NAME) && pattern == PatternType.LITERAL
                    ? Optional.empty()
                    : Optional.of(
                            "the only resource of type CLUSTER is the literal "
                                    + ResourceType.CLUSTER_NAME);
        }
        if (name.equals(ANY_NAME)) {
            return pattern == PatternType.LITERAL
                    ? Optional.empty()
                    : Optional.of("'*' is a wildcard only as a literal name, not as a prefix");
        }
        boolean dots = name.equals(".") || name.equals("..");
        return type == ResourceType.TOPIC && !(dots && pattern == PatternType.PREFIXED)
                ? TopicName.problem(name)
                : lineProblem("the name of a resource", name, NAME_MAX);
    }

    private static Optional<String> lineProblem(String what, String text, int lengthMax) {
        if (text.length() > lengthMax) {
            return Optional.of(
                    what
                            + " must be at most "
                            + lengthMax
                            + " characters long, but this one has "
                            + text.length());
        }
        return text.chars().anyMatch(Character::isISOControl)
                ? Optional.of(what + " must not contain control characters")
                : Optional.empty();
    }

    /**
     * The binding as one line, which {@link #parse} reads. For what has to be kept or handed back
     * as text; not for people.
     */
    public String toLine() {
        return String.join(
                SEPARATOR,
                type.name(),
                name,
                pattern.name(),
                principal.name(),
                operation.name(),
                permission.name());
    }

    /**
     * What {@link #toLine} wrote.
     *
     * @throws IllegalArgumentException it wrote no such line
     */
    public static AclBinding parse(String line) {
        String[] parts = line.split(SEPARATOR, -1);
        if (parts.length != 6) {
            throw new IllegalArgumentException("malformed ACL line");
        }
        return new AclBinding(
                ResourceType.valueOf(parts[0]),
                parts[1],
                PatternType.valueOf(parts[2]),
                new Principal(parts[3]),
                AclOperation.valueOf(parts[4]),
                AclPermission.valueOf(parts[5]));
    }

    @Override
    public int compareTo(AclBinding other) {
        return ORDER.compare(this, other);
    }
}
