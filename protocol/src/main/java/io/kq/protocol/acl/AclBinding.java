package io.kq.protocol.acl;

import io.kq.protocol.KnownValues;
import io.kq.protocol.TopicName;
import java.util.Comparator;
import java.util.Optional;

/**
 * One ACL, which allows or denies a principal an operation on the resources that match its type,
 * name and pattern. ACLs sort by resource, then by principal.
 *
 * @param host the IP address or CIDR range of the clients that it applies to, or {@link #ANY_HOST}
 */
public record AclBinding(
        ResourceType type,
        String name,
        PatternType pattern,
        Principal principal,
        AclOperation operation,
        AclPermission permission,
        String host)
        implements Comparable<AclBinding> {

    /** The literal name that stands for all resources of the type. */
    public static final String ANY_NAME = "*";

    /** The host that stands for all clients. */
    public static final String ANY_HOST = "*";

    private static final int NAME_MAX = 255;
    private static final int PRINCIPAL_MAX = 512;
    private static final String SEPARATOR = "\t";

    private static final Comparator<AclBinding> ORDER =
            Comparator.comparing(AclBinding::type)
                    .thenComparing(AclBinding::name)
                    .thenComparing(AclBinding::pattern)
                    .thenComparing(AclBinding::principal)
                    .thenComparing(AclBinding::operation)
                    .thenComparing(AclBinding::permission)
                    .thenComparing(AclBinding::host);

    /** An ACL for all hosts. */
    public AclBinding(
            ResourceType type,
            String name,
            PatternType pattern,
            Principal principal,
            AclOperation operation,
            AclPermission permission) {
        this(type, name, pattern, principal, operation, permission, ANY_HOST);
    }

    /** Returns a copy that applies to the clients at this IP address. */
    public AclBinding withHost(String address) {
        return new AclBinding(type, name, pattern, principal, operation, permission, address);
    }

    public boolean isForAllHosts() {
        return host.equals(ANY_HOST);
    }

    /** Whether the host is a valid CIDR range, such as {@code 10.0.0.0/8}. */
    public boolean isForRange() {
        return AddressRange.parse(host).isPresent();
    }

    /** Whether it has a value from a later version. Such an ACL can only be displayed. */
    public boolean hasUnknownPart() {
        return type == ResourceType.UNKNOWN
                || pattern == PatternType.UNKNOWN
                || operation == AclOperation.UNKNOWN
                || permission == AclPermission.UNKNOWN;
    }

    /** Whether it has a part that versions before 0.3.0 cannot read, or would overlook. */
    public boolean isExtended() {
        return !isForAllHosts()
                || !principal.isUser()
                || type.isExtended()
                || operation.isExtended();
    }

    /**
     * Returns a human-readable reason why this ACL is invalid, or empty if it is valid. Check it
     * before creating an ACL, because {@link AclRules} does not.
     */
    public Optional<String> problem() {
        if (hasUnknownPart()) {
            return Optional.of("an ACL must not contain UNKNOWN");
        }
        if (type == ResourceType.CLUSTER && !name.equals(ResourceType.CLUSTER_NAME)) {
            return Optional.of("the only resource of type CLUSTER is " + ResourceType.CLUSTER_NAME);
        }
        return lineProblem("the name of a resource", name, NAME_MAX)
                .or(() -> lineProblem("a principal", principal.name(), PRINCIPAL_MAX))
                .or(() -> lineProblem("the type of a principal", principal.type(), NAME_MAX))
                .or(() -> lineProblem("a host", host, NAME_MAX));
    }

    /**
     * Says why an ACL without a {@link #problem} is probably a mistake; empty if it is not. It is
     * stored anyway, as in Kafka.
     */
    public Optional<String> warning() {
        if (principal.isGroup() && principal.name().equals(ANY_NAME)) {
            return Optional.of("Group:* matches no client: the wildcard principal is User:*.");
        }
        if (!principal.isUser() && !principal.isGroup()) {
            return Optional.of(
                    "The principal "
                            + principal
                            + " matches no client: only the types User and Group do.");
        }
        if (!isForAllHosts() && !isForRange() && Hosts.address(host).isEmpty()) {
            return Optional.of(
                    "The host '"
                            + host
                            + "' matches no client: only an IP address, a CIDR range or '*' does.");
        }
        if (type.isExtended() || !type.operations().contains(operation)) {
            return Optional.of(
                    "No request needs " + operation + " on a resource of type " + type + ".");
        }
        return nameWarning();
    }

    private Optional<String> nameWarning() {
        if (name.equals(ANY_NAME)) {
            return pattern == PatternType.LITERAL
                    ? Optional.empty()
                    : Optional.of("'*' is a wildcard only as a literal name, not as a prefix.");
        }
        if (name.endsWith(ANY_NAME)) {
            return Optional.of(
                    "The '*' in '"
                            + name
                            + "' is not a wildcard. To match a prefix, use '"
                            + name.substring(0, name.length() - 1)
                            + "' with the pattern type PREFIXED.");
        }
        boolean dots = name.equals(".") || name.equals("..");
        return type == ResourceType.TOPIC && !(dots && pattern == PatternType.PREFIXED)
                ? TopicName.problem(name).map(why -> "'" + name + "' matches no topic: " + why)
                : Optional.empty();
    }

    private static Optional<String> lineProblem(String what, String text, int lengthMax) {
        if (text.isEmpty()) {
            return Optional.of(what + " must not be empty");
        }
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
     * Encodes this ACL as one line that {@link #parse} reads. The format is for programs, not for
     * display. Older versions can read it unless it {@link #isExtended}.
     */
    public String toLine() {
        String line =
                String.join(
                        SEPARATOR,
                        type.name(),
                        name,
                        pattern.name(),
                        principal.name(),
                        operation.name(),
                        permission.name());
        return isExtended() ? String.join(SEPARATOR, line, principal.type(), host) : line;
    }

    /**
     * Parses a line that {@link #toLine} wrote.
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    public static AclBinding parse(String line) {
        String[] parts = line.split(SEPARATOR, -1);
        boolean extended = parts.length == 8;
        if (parts.length != 6 && !extended) {
            throw new IllegalArgumentException("malformed ACL line");
        }
        return new AclBinding(
                KnownValues.parse(ResourceType.class, parts[0]),
                parts[1],
                KnownValues.parse(PatternType.class, parts[2]),
                new Principal(parts[3], extended ? parts[6] : Principal.USER),
                KnownValues.parse(AclOperation.class, parts[4]),
                KnownValues.parse(AclPermission.class, parts[5]),
                extended ? parts[7] : ANY_HOST);
    }

    @Override
    public int compareTo(AclBinding other) {
        return ORDER.compare(this, other);
    }
}
