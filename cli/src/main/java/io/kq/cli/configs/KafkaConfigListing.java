package io.kq.cli.configs;

import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigDescription.Source;
import io.kq.client.admin.ConfigResource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.KafkaSettingNames;
import io.kq.protocol.config.Quantity;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code kafka-configs --describe}: dynamic configs with all their synonyms, and broker settings
 * under Kafka's names.
 */
record KafkaConfigListing(Session session, boolean all) {

    void print(ConfigResource resource) {
        Terminal terminal = session.terminal();
        List<ConfigDescription> configs;
        try {
            configs = session.await(session.admin().describeConfigs(resource));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.TOPIC_NOT_FOUND || all) {
                throw e;
            }
            terminal.println(
                    "The topic '"
                            + resource.name()
                            + "' doesn't exist and doesn't have dynamic config.");
            return;
        }
        terminal.println(
                resource.equals(ConfigResource.allBrokers())
                        ? ConfigListing.DEFAULTS_TITLE
                        : (all ? "All" : "Dynamic")
                                + " configs for "
                                + ConfigListing.text(resource)
                                + " are:");
        configs.stream()
                .filter(config -> all || config.source() == ownSource(resource))
                .map(config -> line(resource, config))
                .sorted()
                .forEach(terminal::println);
    }

    private static Source ownSource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> Source.TOPIC;
            case GROUP -> Source.GROUP;
            case BROKER -> resource.name().isEmpty() ? Source.ALL_BROKERS : Source.BROKER;
        };
    }

    private static String line(ConfigResource resource, ConfigDescription config) {
        String synonyms =
                config.synonyms().stream()
                        .map(one ->
                                ConfigListing.KAFKA_SOURCES.get(one.source())
                                        + ":"
                                        + pair(
                                                one.name(),
                                                one.value(),
                                                one.source() != Source.TOPIC))
                        .collect(Collectors.joining(", ", "{", "}"));
        boolean ofBroker = resource.type() == ConfigResource.Type.BROKER;
        return "  "
                + pair(config.name(), config.value(), ofBroker)
                + " sensitive="
                + config.sensitive()
                + " synonyms="
                + synonyms;
    }

    private static String pair(String name, String value, boolean ofBroker) {
        String shown = ofBroker ? KafkaSettingNames.toKafka(name) : name;
        return shown + "=" + withoutUnit(shown, value);
    }

    /** Kafka's names end in their unit. */
    private static String withoutUnit(String name, String value) {
        try {
            if (name.endsWith(".ms")) {
                return Long.toString(Quantity.millis(value));
            }
            return name.endsWith(".bytes") || name.endsWith(".rate")
                    ? Long.toString(Quantity.bytes(value))
                    : value;
        } catch (IllegalArgumentException notAQuantity) {
            return value;
        }
    }
}
