package io.kq.protocol.quota;

import java.util.Comparator;
import java.util.Optional;

/**
 * Whose quota it is: a user's, a client id's, or that of a client id of a user. In place of a name
 * {@link #DEFAULT} means each that has no quota of its own.
 *
 * @param user a principal's name, without its type; empty: any
 * @param clientId what clients call themselves; empty: any
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId)
        implements Comparable<QuotaEntity> {

    /** Nobody's name. */
    public static final String DEFAULT = "";

    /** Of a user's name, and of a client id. */
    public static final int NAME_MAX = 255;

    /** Those without a part come first. */
    private static final Comparator<Optional<String>> PART =
            Comparator.<Optional<String>, Boolean>comparing(Optional::isPresent)
                    .thenComparing(part -> part.orElse(""));

    private static final Comparator<QuotaEntity> ORDER =
            Comparator.comparing(QuotaEntity::user, PART)
                    .thenComparing(QuotaEntity::clientId, PART);

    /** What is wrong with it, for a person; empty: nothing. */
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

    /** Kafka's words: {@code user-principal 'alice', client-id 'app'}, {@code the default ...}. */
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
