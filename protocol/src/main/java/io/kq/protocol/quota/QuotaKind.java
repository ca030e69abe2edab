package io.kq.protocol.quota;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import java.util.Arrays;
import java.util.List;

/** What is bounded, in bytes a second of each node. Kafka's names. */
public enum QuotaKind {
    PRODUCER_BYTE_RATE("producer_byte_rate"),
    CONSUMER_BYTE_RATE("consumer_byte_rate");

    private final String key;

    QuotaKind(String key) {
        this.key = key;
    }

    /** As configs and records name it. */
    public String key() {
        return key;
    }

    /**
     * The kind of this name.
     *
     * @throws RejectedException UNKNOWN_CONFIG (metadata suggestion)
     */
    public static QuotaKind require(String key) {
        for (QuotaKind kind : values()) {
            if (kind.key.equals(key)) {
                return kind;
            }
        }
        List<String> keys = Arrays.stream(values()).map(QuotaKind::key).toList();
        RejectedException unknown =
                new RejectedException(
                                ErrorCode.UNKNOWN_CONFIG,
                                "Unknown quota '"
                                        + key
                                        + "'; the available quotas are "
                                        + String.join(" and ", keys)
                                        + ".")
                        .with("name", key);
        throw Suggestion.nearest(key, keys)
                .map(near -> unknown.with("suggestion", near))
                .orElse(unknown);
    }
}
