package io.kq.broker;

import io.kq.broker.config.TopicDefaultKeys;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.config.TopicConfig;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a broker whose file lacks a line from deleting what the other brokers retain.
 *
 * @param own the built-in one on a node without partitions
 */
record NodeRetention(int nodeId, StaticRetention own) {

    static NodeRetention of(NodeConfig config) {
        Map<TopicConfig, String> defaults = TopicDefaultKeys.values(config.settings());
        return new NodeRetention(
                config.nodeId(),
                config.controllerOnly()
                        ? StaticRetention.BUILT_IN
                        : new StaticRetention(
                                Long.parseLong(defaults.get(TopicConfig.RETENTION_MS)),
                                Long.parseLong(defaults.get(TopicConfig.RETENTION_BYTES))));
    }

    /** The dynamic settings of all brokers, over the longest static retention. */
    Map<String, String> clusterSettings(MetadataImage image) {
        Map<String, String> settings = new HashMap<>();
        if (image.cluster().hasDefault(ChangedDefault.LONGEST_RETENTION)) {
            Map<Integer, StaticRetention> others = StaticRetention.byBroker(image);
            others.remove(nodeId);
            settings.putAll(
                    others.values().stream()
                            .reduce(own, StaticRetention::longest)
                            .settingsUnlike(own));
        }
        settings.putAll(image.brokerConfigs().of(BrokerConfigChanged.ALL));
        return settings;
    }

    /** The dynamic settings of this node alone. */
    Map<String, String> nodeSettings(MetadataImage image) {
        Map<String, String> settings = new HashMap<>(image.brokerConfigs().of(nodeId));
        settings.keySet().removeIf(StaticRetention::isRecord);
        return settings;
    }
}
