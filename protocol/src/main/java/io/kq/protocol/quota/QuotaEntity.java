package io.kq.protocol.quota;

import java.util.Comparator;
import java.util.Optional;

/**
 * The clients that a quota applies to: a user, a client id, or a user's client id. In place of a
 * name, {@link #DEFAULT} stands for every user or client id that has no quota of its own.
 *
 * @param user a principal's name, without its type; if empty, any user
 * @param clientId a {@code client.id}; if empty, any client id
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId)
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
                    .thenComparing(QuotaEntity::clientId, PART);

    /** Returns a human-readable reason why this entity is invalid, or empty if it is valid. */
    public Optional<String> problem() {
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
        String ofUser = user.map(name -> words("user-principal", name)).orElse("");
        String ofClient = clientId.map(name -> words("client-id", name)).orElse("");
        return ofUser + (ofUser.isEmpty() || ofClient.isEmpty() ? "" : ", ") + ofClient;
    }

    private static String words(String what, String name) {
        return name.equals(DEFAULT) ? "the default " + what : what + " '" + name + "'";
    }
}
