package io.kq.broker.request.admin;

import io.kq.broker.config.TopicDefaultKeys;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Warnings about config values that are valid but probably not intended. Pure. */
final class ConfigWarnings {

    private ConfigWarnings() {}

    /** Returns the warnings for settings that are set on one broker only. */
    static List<String> ofOneBroker(Set<String> names) {
        return Arrays.stream(TopicConfig.values())
                .flatMap(config -> TopicDefaultKeys.of(config).stream())
                .map(key -> key.name())
                .filter(names::contains)
                .sorted()
                .map(name ->
                        name
                                + " is the default for topics that do not override it: if"
                                + " it is set for one broker only, that broker's replicas"
                                + " differ from the others.")
                .toList();
    }

    /**
     * Returns the warnings for configs that are set on a topic.
     *
     * @param replicationFactor 0 if it is not known
     */
    static List<String> ofTopic(Map<String, String> configs, int replicationFactor) {
        List<String> warnings = new ArrayList<>(TopicConfig.warnings(configs));
        if (TopicConfig.MAX_MESSAGE_BYTES.number(configs) > MessageLimits.BATCH_BYTES_MAX) {
            warnings.add(
                    "max.message.bytes is stored, but batches above "
                            + MessageLimits.BATCH_BYTES_MAX
                            + " bytes are still rejected.");
        }
        if (!configs.containsKey(TopicConfig.MIN_INSYNC_REPLICAS.key()) || replicationFactor == 0) {
            return warnings;
        }
        long minIsr = TopicConfig.MIN_INSYNC_REPLICAS.number(configs);
        if (minIsr > replicationFactor) {
            warnings.add(
                    "min.insync.replicas="
                            + minIsr
                            + " is more than the topic's "
                            + replicationFactor
                            + " replica(s): all writes are refused.");
        } else if (minIsr == replicationFactor && replicationFactor > 1) {
            warnings.add(
                    "min.insync.replicas="
                            + minIsr
                            + " equals the topic's replication factor: writes are rejected"
                            + " while any replica is down.");
        }
        return warnings;
    }
}
