package io.kq.protocol.quota;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of quotas, with Kafka's names. Each is enforced per node. */
public enum QuotaKind {
    PRODUCER_BYTE_RATE("producer_byte_rate", "bytes per second"),
    CONSUMER_BYTE_RATE("consumer_byte_rate", "bytes per second"),
    /** The time that network threads spend on the client's requests (KIP-124). */
    REQUEST_PERCENTAGE("request_percentage", "percent of one thread"),
    /** Partitions that the client creates or deletes (KIP-599). */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", "partitions per second"),

    /** New connections from one IP address (KIP-612). Only such an entity has it, and no other. */
    CONNECTION_CREATION_RATE("connection_creation_rate", "connections per second");

    private final String key;
    private final String unit;

    QuotaKind(String key, String unit) {
        this.key = key;
        this.unit = unit;
    }

    /** The human-readable unit of its values. */
    public String unit() {
        return unit;
    }

    /** Whether the key is that of a byte rate. Versions before 0.3.0 have no other quotas. */
    public static boolean isByteRate(String key) {
        return key.equals(PRODUCER_BYTE_RATE.key) || key.equals(CONSUMER_BYTE_RATE.key);
    }

    /** The kind of this name; empty if there is none. */
    public static Optional<QuotaKind> find(String key) {
        return Arrays.stream(values()).filter(kind -> kind.key.equals(key)).findFirst();
    }

    /** The name in configs and metadata records, such as {@code producer_byte_rate}. */
    public String key() {
        return key;
    }

    /**
     * Returns the kind with this name.
     *
     * @throws RejectedException UNKNOWN_CONFIG, with the metadata {@code suggestion} if a similar
     *     name exists
     */
    public static QuotaKind require(String key) {
        Optional<QuotaKind> known = find(key);
        if (known.isPresent()) {
            return known.get();
        }
        List<String> keys = Arrays.stream(values()).map(QuotaKind::key).toList();
        RejectedException unknown =
                new RejectedException(
                                ErrorCode.UNKNOWN_CONFIG,
                                "Unknown quota '"
                                        + key
                                        + "'; the available quotas are "
                                        + String.join(", ", keys)
                                        + ".")
                        .with("name", key);
        throw Suggestion.nearest(key, keys)
                .map(near -> unknown.with("suggestion", near))
                .orElse(unknown);
    }
}
