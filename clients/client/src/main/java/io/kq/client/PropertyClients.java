package io.kq.client;

import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.properties.ClientRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens each kind of client from Kafka's properties. Every check precedes the start. */
final class PropertyClients {

    private static final Logger LOG = LoggerFactory.getLogger(ClientProperties.class);

    private PropertyClients() {}

    static KqAdmin admin(Map<?, ?> settings) {
        return KqAdmin.open(checked(settings, ClientRole.ADMIN).client());
    }

    static KqProducer producer(Map<?, ?> settings) {
        ClientProperties properties = checked(settings, ClientRole.PRODUCER);
        if (properties.transaction().isPresent()) {
            throw new IllegalArgumentException(
                    "transactional.id is set; open a KqTransactionalProducer, or remove it");
        }
        return KqProducer.open(properties.client(), properties.producer());
    }

    static KqTransactionalProducer transactionalProducer(Map<?, ?> settings) {
        ClientProperties properties = checked(settings, ClientRole.PRODUCER);
        return KqTransactionalProducer.open(
                properties.client(),
                properties.producer(),
                properties
                        .transaction()
                        .orElseThrow(() -> missing("transactional.id", "KqProducer")));
    }

    static KqConsumer consumer(Map<?, ?> settings) {
        ClientProperties properties = checked(settings, ClientRole.CONSUMER);
        if (properties.get("group.id").isPresent()) {
            LOG.warn(
                    "'group.id' has no effect: a KqConsumer commits nothing, a KqGroupConsumer"
                            + " does.");
        }
        return KqConsumer.open(properties.client(), properties.consumer(Reset.LATEST));
    }

    static KqGroupConsumer groupConsumer(Map<?, ?> settings) {
        ClientProperties properties = checked(settings, ClientRole.CONSUMER);
        return KqGroupConsumer.open(
                properties.client(),
                properties.consumer(Reset.LATEST),
                properties.group().orElseThrow(() -> missing("group.id", "KqConsumer")));
    }

    static KqShareConsumer shareConsumer(Map<?, ?> settings, Set<String> topics) {
        ClientProperties properties = checked(settings, ClientRole.SHARE_CONSUMER);
        String group =
                properties.get("group.id").orElseThrow(() -> missing("group.id", "KqConsumer"));
        return KqShareConsumer.open(properties.client(), properties.share(group, topics));
    }

    private static ClientProperties checked(Map<?, ?> settings, ClientRole role) {
        ClientProperties properties = ClientProperties.of(settings);
        properties.requireKnownKeys();
        properties.warnings(role).forEach(warning -> LOG.warn("{}", warning));
        if (role == ClientRole.PRODUCER) {
            warnUnlessBytes(properties, "serializer", "TypedProducer");
        } else if (role == ClientRole.CONSUMER) {
            warnUnlessBytes(properties, "deserializer", "TypedConsumer");
        } else if (role == ClientRole.SHARE_CONSUMER) {
            warnUnlessBytes(properties, "deserializer", "TypedShareConsumer");
        }
        return properties;
    }

    private static void warnUnlessBytes(ClientProperties properties, String kind, String view) {
        for (String key : List.of("key." + kind, "value." + kind)) {
            if (properties.get(key).filter(type -> !type.contains(".ByteArray")).isPresent()) {
                LOG.warn("'{}' has no effect in kq; pass the {} to a {}.", key, kind, view);
            }
        }
    }

    private static IllegalArgumentException missing(String key, String alternative) {
        return new IllegalArgumentException(key + " is not set; set it, or open a " + alternative);
    }
}
