package io.kq.protocol.quota;

import io.kq.protocol.acl.Hosts;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that a quota applies to: a user, a client id, a user's client id, or an IP address.
 * In place of a name, {@link #DEFAULT} stands for each one that has no quota of its own.
 *
 * @param user a principal's name, without its type; if empty, any user
 * @param clientId a {@code client.id}; if empty, any client id
 * @param ip an IP address, which excludes the other two
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId, Optional<String> ip)
        implements Comparable<QuotaEntity> {

    /** The name of the default entity. */
    public static final String DEFAULT = "";

    /** The maximum length of a user name or client id. */
    public static final int NAME_MAX = 255;

    /** Sorts an absent part first. */
    private static final Comparator<Optional<String>> PART =
            Comparator.<Optional<String>, Boolean>comparing(Optional::isPresent)
                    .thenComparing(part -> part.orElse(""));

    private static final Comparator<QuotaEntity> ORDER =
            Comparator.comparing(QuotaEntity::user, PART)
                    .thenComparing(QuotaEntity::clientId, PART)
                    .thenComparing(QuotaEntity::ip, PART);

    /** An entity without an IP address. */
    public QuotaEntity(Optional<String> user, Optional<String> clientId) {
        this(user, clientId, Optional.empty());
    }

    /** Returns a human-readable reason why this entity is invalid, or empty if it is valid. */
    public Optional<String> problem() {
        if (ip.isPresent()) {
            return problem("host", ip.get()).or(this::ipProblem);
        }
        if (user.isEmpty() && clientId.isEmpty()) {
            return Optional.of("a quota must apply to a user, a client id, or both");
        }
        return user.flatMap(name -> problem("user", name))
                .or(() -> clientId.flatMap(name -> problem("client id", name)));
    }

    private static Optional<String> problem(String what, String name) {
        if (name.length() > NAME_MAX) {
            return Optional.of("a " + what + " must be at most " + NAME_MAX + " characters long");
        }
        return name.chars().anyMatch(Character::isISOControl)
                ? Optional.of("a " + what + " must not contain control characters")
                : Optional.empty();
    }

    private Optional<String> ipProblem() {
        if (user.isPresent() || clientId.isPresent()) {
            return Optional.of("a quota of an IP address cannot also name a user or client id");
        }
        return ip.filter(host -> !host.equals(DEFAULT) && Hosts.address(host).isEmpty())
                .map(host -> "'" + host + "' is not an IP address; host names are not resolved");
    }

    @Override
    public int compareTo(QuotaEntity other) {
        return ORDER.compare(this, other);
    }

    /**
     * Formats the entity as Kafka's tools do, for example {@code user-principal 'alice', client-id
     * 'app'} or {@code the default client-id}.
     */
    @Override
    public String toString() {
        return Stream.of(
                        user.map(name -> words("user-principal", name)),
                        clientId.map(name -> words("client-id", name)),
                        ip.map(name -> words("ip", name)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }

    private static String words(String what, String name) {
        return name.equals(DEFAULT) ? "the default " + what : what + " '" + name + "'";
    }
}
