package io.kq.broker.kafka.admin;

import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.config.TopicConfig;
import java.util.Set;

/** Kafka's wire codes for the resource types, sources and value types of configs. */
final class ConfigCodes {

    static final byte TOPIC = 2;
    static final byte BROKER = 4;
    static final byte BROKER_LOGGER = 8;
    static final byte CLIENT_METRICS = 16;
    static final byte GROUP = 32;

    private static final byte BOOLEAN = 1;
    private static final byte STRING = 2;
    private static final byte LONG = 5;
    private static final byte DOUBLE = 6;
    private static final byte LIST = 7;

    private static final Set<TopicConfig> SINCE_KAFKA_4_4 =
            Set.of(
                    TopicConfig.DEAD_LETTER_ENABLE,
                    TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES,
                    TopicConfig.REMOTE_COPY_LAG_MS,
                    TopicConfig.REMOTE_COPY_LAG_BYTES);

    private ConfigCodes() {}

    /**
     * The resource that a request names.
     *
     * @throws RejectedException INVALID_CONFIG for client metrics; INVALID_ARGUMENT for another
     *     type that has no configs in kq
     */
    static ConfigResource resource(byte type, String name) {
        return switch (type) {
            case TOPIC -> new ConfigResource(ConfigResource.Type.TOPIC, name);
            case BROKER -> new ConfigResource(ConfigResource.Type.BROKER, name);
            case GROUP -> new ConfigResource(ConfigResource.Type.GROUP, name);
            case CLIENT_METRICS ->
                    throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            "kq does not collect client metrics, so it has no subscriptions.");
            default ->
                    throw AdminRequests.invalid(
                            "Only topics, brokers and groups have configs in kq, not resources of"
                                    + " type "
                                    + type
                                    + ".");
        };
    }

    static byte resourceType(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> TOPIC;
            case BROKER -> BROKER;
            case GROUP -> GROUP;
        };
    }

    static byte source(Source source) {
        return switch (source) {
            case TOPIC -> 1;
            case BROKER -> 2;
            case ALL_BROKERS -> 3;
            case NODE -> 4;
            case DEFAULT -> 5;
            case GROUP -> 8;
        };
    }

    /** The value type, from its name in the config reference. */
    static byte valueType(String name) {
        if (name.startsWith("size")) {
            return LONG;
        }
        return switch (name) {
            case "boolean", "flag" -> BOOLEAN;
            case "number", "duration" -> LONG;
            case "ratio" -> DOUBLE;
            case "list" -> LIST;
            default -> STRING;
        };
    }

    /**
     * Whether a list of all of a topic's configs includes the entry. Kafka 4 rejects some, so tools
     * that copy topics to it see them only on topics that set them.
     */
    static boolean isListedForTopic(ConfigEntry entry) {
        if (entry.name().equals(TopicConfig.SHARE_RETENTION_HOLDERS.key())) {
            // Its source is always the default.
            return !TopicConfig.SHARE_RETENTION_HOLDERS.defaultValue().equals(entry.value());
        }
        return entry.source() == Source.TOPIC
                || TopicConfig.of(entry.name()).filter(ConfigCodes::isUnknownToKafka).isEmpty();
    }

    private static boolean isUnknownToKafka(TopicConfig config) {
        return config == TopicConfig.FLUSH
                || config == TopicConfig.MESSAGE_DOWNCONVERSION_ENABLE
                || config == TopicConfig.REMOTE_BACKUP_ENABLE
                || config == TopicConfig.SHARE_RETENTION_HOLD_MS
                || SINCE_KAFKA_4_4.contains(config)
                || SchemaRules.CONFIGS.contains(config);
    }
}
