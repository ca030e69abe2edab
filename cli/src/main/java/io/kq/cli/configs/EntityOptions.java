package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.GroupListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whose configs: Kafka's two ways to say it. */
final class EntityOptions {

    /** What has configs in Kafka and none in kq. */
    private static final List<String> KAFKA_ONLY = List.of("client-metrics", "broker-loggers");

    private static final Map<String, QuotaChoice.Type> WITH_QUOTAS =
            Map.of(
                    "users",
                    QuotaChoice.Type.USER,
                    "user",
                    QuotaChoice.Type.USER,
                    "clients",
                    QuotaChoice.Type.CLIENT_ID,
                    "client",
                    QuotaChoice.Type.CLIENT_ID,
                    "ips",
                    QuotaChoice.Type.IP,
                    "ip",
                    QuotaChoice.Type.IP);

    @Option(
            names = "--entity-type",
            paramLabel = "TYPE",
            description =
                    "topics, groups or brokers; for quotas ips, users, clients, or both for one"
                            + " user's client id.")
    List<String> typeNames = new ArrayList<>();

    @Option(
            names = "--entity-name",
            paramLabel = "X",
            description =
                    "A topic's name, a group's or broker's id, a user or a client id. With"
                            + " --describe the default is all.")
    List<String> names = new ArrayList<>();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "T",
            description = "The same as --entity-type topics --entity-name T.")
    @Nullable String topic;

    @Option(
            names = "--broker",
            paramLabel = "ID",
            description = "The same as --entity-type brokers --entity-name ID.")
    @Nullable String broker;

    @Option(
            names = "--entity-default",
            description =
                    "Instead of --entity-name: the default for all brokers, or for users or client"
                            + " ids without their own quota.")
    List<Boolean> defaults = new ArrayList<>();

    private boolean entityDefault;
    private @Nullable String name;

    /**
     * Whose quotas are meant, if any are.
     *
     * @param defaultFirst whether --entity-default was typed before --entity-name
     */
    Optional<QuotaChoice> quotas(boolean defaultFirst) {
        List<QuotaChoice.Type> types =
                typeNames.stream()
                        .map(type -> type.toLowerCase(Locale.ROOT))
                        .filter(WITH_QUOTAS::containsKey)
                        .map(WITH_QUOTAS::get)
                        .toList();
        if (types.isEmpty()) {
            return Optional.empty();
        }
        if (types.size() < typeNames.size() || topic != null || broker != null) {
            throw CommandFailure.usage(
                    "quotas and other configs cannot be combined in one command");
        }
        List<String> typed = new ArrayList<>(names);
        defaults.forEach(each -> typed.add(defaultFirst ? 0 : typed.size(), QuotaEntity.DEFAULT));
        return Optional.of(QuotaChoice.of(types, typed));
    }

    ConfigResource.Type type() {
        String typeName = one("--entity-type", typeNames);
        name = one("--entity-name", names);
        entityDefault = !defaults.isEmpty();
        int ways = (typeName == null ? 0 : 1) + (topic == null ? 0 : 1) + (broker == null ? 0 : 1);
        if (ways != 1 || (typeName == null && (name != null || entityDefault))) {
            throw CommandFailure.usage(
                    "one of --entity-type with --entity-name, --topic, --broker is required");
        }
        if (topic != null) {
            name = topic;
            return ConfigResource.Type.TOPIC;
        }
        if (broker != null) {
            name = broker;
            return ConfigResource.Type.BROKER;
        }
        ConfigResource.Type type = named(String.valueOf(typeName).toLowerCase(Locale.ROOT));
        if (entityDefault && (type != ConfigResource.Type.BROKER || name != null)) {
            throw CommandFailure.usage(
                    "--entity-default requires --entity-type brokers and replaces --entity-name");
        }
        return type;
    }

    private static @Nullable String one(String option, List<String> typed) {
        if (typed.size() > 1) {
            throw CommandFailure.usage(option + " is given more than once")
                    .next(
                            "it can be repeated only for quotas, with --entity-type users and"
                                    + " clients");
        }
        return typed.isEmpty() ? null : typed.get(0);
    }

    private static ConfigResource.Type named(String typeName) {
        return switch (typeName) {
            case "topics", "topic" -> ConfigResource.Type.TOPIC;
            case "groups", "group" -> ConfigResource.Type.GROUP;
            case "brokers", "broker" -> ConfigResource.Type.BROKER;
            default -> {
                if (KAFKA_ONLY.contains(typeName)) {
                    throw CommandFailure.of(
                                    ErrorCode.UNSUPPORTED,
                                    "kq does not support configs for " + typeName + ".")
                            .next("--entity-type topics, groups, brokers, users, clients or ips");
                }
                throw CommandFailure.usage(
                        "--entity-type: '"
                                + typeName
                                + "' is not one of: topics, groups, brokers, users, clients, ips");
            }
        };
    }

    /** The one that was named. */
    ConfigResource resource(ConfigResource.Type type) {
        if (entityDefault) {
            return ConfigResource.allBrokers();
        }
        String named = name;
        if (named == null) {
            throw CommandFailure.usage("--alter requires --entity-name")
                    .next("--entity-type brokers --entity-default changes all brokers");
        }
        return resource(type, named);
    }

    /** The one that was named, or all of the type. */
    List<ConfigResource> resources(Session session, ConfigResource.Type type) {
        if (entityDefault) {
            return List.of(ConfigResource.allBrokers());
        }
        if (name != null) {
            ConfigResource named = resource(type);
            if (type == ConfigResource.Type.BROKER) {
                requireUp(session, named);
            }
            return List.of(named);
        }
        return switch (type) {
            case TOPIC ->
                    session.await(session.admin().listTopicNames(true)).stream()
                            .map(ConfigResource::topic)
                            .toList();
            case GROUP ->
                    session.await(session.admin().listGroups()).stream()
                            .map(GroupListing::group)
                            .map(ConfigResource::group)
                            .toList();
            case BROKER ->
                    brokers(session).stream()
                            .filter(broker -> isUp(session, broker))
                            .map(BrokerDescription::id)
                            .map(ConfigResource::broker)
                            .toList();
        };
    }

    private static List<BrokerDescription> brokers(Session session) {
        return session.await(session.admin().describeCluster()).brokers();
    }

    private static boolean isUp(Session session, BrokerDescription broker) {
        if (!broker.up()) {
            session.notice("WARNING: " + down(broker.id()));
        }
        return broker.up();
    }

    private static String down(int broker) {
        return "Broker "
                + broker
                + " is down; its settings are available only while it is running.";
    }

    /** A node is not asked for what it cannot tell: that would take until the deadline. */
    private static void requireUp(Session session, ConfigResource resource) {
        int id = Integer.parseInt(resource.name());
        if (brokers(session).stream().anyMatch(broker -> broker.id() == id && !broker.up())) {
            throw CommandFailure.of(ErrorCode.UNREACHABLE, down(id))
                    .next("start it, or read its config file");
        }
    }

    private static ConfigResource resource(ConfigResource.Type type, String name) {
        if (type != ConfigResource.Type.BROKER) {
            return new ConfigResource(type, name);
        }
        try {
            return ConfigResource.broker(Integer.parseInt(name));
        } catch (NumberFormatException e) {
            throw CommandFailure.usage("'" + name + "' is not a valid broker id")
                    .next("kq cluster brokers (lists the broker ids)");
        }
    }
}
