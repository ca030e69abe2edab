package io.kq.cli.produce;

import io.kq.cli.shell.Session;
import io.kq.client.ClientProperties;
import io.kq.client.ProducerConfig;
import io.kq.client.properties.ClientRole;
import java.util.List;

/**
 * Kafka's producer settings as kq's. What is not set keeps kq's default, which is the safe one:
 * acks=all, every record once.
 */
public final class ProducerProperties {

    /** The Java client uses these; a command sends bytes, outside transactions. */
    private static final List<String> FOR_APPLICATIONS =
            List.of(
                    "key.serializer",
                    "value.serializer",
                    "transactional.id",
                    "transaction.timeout.ms");

    private ProducerProperties() {}

    /** Checks and translates the session's. */
    public static ProducerConfig config(Session session) {
        ClientProperties properties = session.properties(ClientRole.PRODUCER);
        FOR_APPLICATIONS.stream()
                .filter(properties.values()::has)
                .forEach(key ->
                        session.notice("WARNING: '" + key + "' has no effect in this command."));
        return properties.producer();
    }
}
