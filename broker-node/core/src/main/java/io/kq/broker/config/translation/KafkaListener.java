package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.Locale;

/**
 * A listener of Kafka that serves clients.
 *
 * @param name the node's name for it, which differs if a node cannot have Kafka's
 */
record KafkaListener(String kafkaName, String name, Protocol protocol) {

    /** Kafka's {@code security.protocol}. */
    enum Protocol {
        PLAINTEXT,
        SSL,
        SASL_PLAINTEXT,
        SASL_SSL
    }

    boolean hasTls() {
        return protocol == Protocol.SSL || protocol == Protocol.SASL_SSL;
    }

    boolean hasSasl() {
        return protocol == Protocol.SASL_PLAINTEXT || protocol == Protocol.SASL_SSL;
    }

    /** The node's key for a line that applies to this listener. It is prefixed if the line is. */
    String keyFor(Property line) {
        String key = KafkaFile.unprefixed(line.key());
        return key.equals(line.key()) ? key : ownKey(key);
    }

    /** The node's key for a setting of this listener alone. */
    String ownKey(String key) {
        return KafkaFile.LISTENER_PREFIX + name.toLowerCase(Locale.ROOT) + "." + key;
    }
}
