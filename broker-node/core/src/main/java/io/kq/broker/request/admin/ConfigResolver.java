package io.kq.broker.request.admin;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.GroupConfig;
import io.kq.broker.config.KeyCatalog;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.config.TopicDefaultKeys.Fallback;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigEntry.Synonym;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.image.BrokerConfigsImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Resolves each config's value and its sources. All lists are sorted by name. Any thread. */
final class ConfigResolver {

    private final LiveSettings settings;

    ConfigResolver(LiveSettings settings) {
        this.settings = settings;
    }

    /** Every config of a topic with these overrides. */
    List<ConfigEntry> ofTopic(
            Map<String, String> overrides,
            boolean internal,
            int replicationFactor,
            MetadataImage image) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (TopicConfig config : TopicConfig.values()) {
            ConfigEntry inherited;
            if (config == TopicConfig.MIN_INSYNC_REPLICAS) {
                inherited = minIsr(image, replicationFactor);
            } else {
                inherited =
                        TopicDefaultKeys.of(config)
                                .filter(key -> !internal)
                                .map(key -> ofSetting(key, text -> asTopicValue(config, text)))
                                .orElseGet(() -> builtIn(config));
            }
            List<Synonym> synonyms = new ArrayList<>(inherited.synonyms());
            String override = overrides.get(config.key());
            if (override != null) {
                // Brokers write this config themselves. Report it as a default, or tools that
                // reconcile a topic's overrides would try to delete it.
                Source source =
                        config == TopicConfig.SHARE_RETENTION_HOLDERS
                                ? Source.DEFAULT
                                : Source.TOPIC;
                synonyms.add(0, new Synonym(config.key(), override, source));
            }
            entries.add(
                    new ConfigEntry(
                            config.key(),
                            override == null ? inherited.value() : override,
                            false,
                            config.doc(),
                            synonyms));
        }
        return sorted(entries.stream());
    }

    private static ConfigEntry builtIn(TopicConfig config) {
        return new ConfigEntry(
                config.key(),
                false,
                "",
                List.of(new Synonym(config.key(), config.defaultValue(), Source.DEFAULT)));
    }

    /**
     * Resolves {@code min.insync.replicas} from the metadata alone, because this node's static
     * value applies only while it is the controller.
     */
    private static ConfigEntry minIsr(MetadataImage image, int replicationFactor) {
        BrokerConfigsImage stored = image.brokerConfigs();
        List<Synonym> synonyms = new ArrayList<>();
        Optional.ofNullable(stored.of(BrokerConfigChanged.ALL).get(MinIsr.KEY))
                .ifPresent(
                        value -> synonyms.add(new Synonym(MinIsr.KEY, value, Source.ALL_BROKERS)));
        Optional.ofNullable(stored.of(BrokerConfigChanged.CONTROLLER_STATIC).get(MinIsr.KEY))
                .ifPresent(value -> synonyms.add(new Synonym(MinIsr.KEY, value, Source.NODE)));
        int builtIn = MinIsr.of(Map.of(), MinIsr.NO_DEFAULT, replicationFactor);
        synonyms.add(new Synonym(MinIsr.KEY, Integer.toString(builtIn), Source.DEFAULT));
        return new ConfigEntry(
                MinIsr.KEY, false, TopicDefaultKeys.MIN_INSYNC_REPLICAS.doc(), synonyms);
    }

    /**
     * The cluster's {@code min.insync.replicas}, or else the value for a topic with the default
     * replication factor.
     */
    ConfigEntry defaultMinIsr(MetadataImage image) {
        TopicDefaults defaults =
                new TopicDefaults(1, settings.now().get(NodeKeys.DEFAULT_REPLICATION_FACTOR));
        return minIsr(image, defaults.replicationFactor(image.replicaHosts().size()));
    }

    /**
     * Formats a node setting as the value of its topic config. A setting can allow a wider range
     * than the config, and a value outside the config's range is returned unchanged.
     */
    private static String asTopicValue(TopicConfig config, String text) {
        try {
            return config.normalize(text);
        } catch (RejectedException outOfRange) {
            return text;
        }
    }

    /** Every config of a group with these overrides. */
    List<ConfigEntry> ofGroup(Map<String, String> overrides) {
        return sorted(
                Arrays.stream(GroupConfig.values()).map(config -> ofGroup(config, overrides)));
    }

    private ConfigEntry ofGroup(GroupConfig config, Map<String, String> overrides) {
        List<Synonym> synonyms = new ArrayList<>();
        String override = overrides.get(config.key());
        if (override != null) {
            synonyms.add(new Synonym(config.key(), override, Source.GROUP));
        }
        synonyms.addAll(synonyms(config.setting(), config::normalize));
        return new ConfigEntry(config.key(), false, config.setting().doc(), synonyms);
    }

    /** Every setting of this node. */
    List<ConfigEntry> ofNode(MetadataImage image) {
        return sorted(
                settings.started().all().keySet().stream()
                        .map(key ->
                                key.equals(TopicDefaultKeys.MIN_INSYNC_REPLICAS)
                                        ? defaultMinIsr(image)
                                        : ofSetting(key, text -> key.isSecret() ? "" : text)));
    }

    /** Resolves a setting. Its synonyms include its static fallbacks in other units. */
    private ConfigEntry ofSetting(ConfigKey<?> key, UnaryOperator<String> format) {
        List<Synonym> synonyms = synonyms(key, format);
        String value = synonyms.get(0).value();
        for (Fallback fallback :
                TopicDefaultKeys.configOf(key).map(TopicDefaultKeys::fallbacks).orElse(List.of())) {
            Optional<Long> millis = fallback.millis(settings.started());
            if (millis.isPresent()) {
                int beforeDefault = synonyms.size() - 1;
                value = beforeDefault == 0 ? millis.get().toString() : value;
                String count = settings.started().get(fallback.key()).toString();
                synonyms.add(beforeDefault, new Synonym(fallback.key().name(), count, Source.NODE));
            }
        }
        return new ConfigEntry(
                key.name(), value, !KeyCatalog.LIVE.contains(key), key.doc(), synonyms);
    }

    /** Every setting that can be set for all brokers at once, given the cluster-wide overrides. */
    static List<ConfigEntry> ofAllBrokers(Map<String, String> overrides) {
        return sorted(KeyCatalog.LIVE.stream().map(key -> ofAllBrokers(key, overrides)));
    }

    private static ConfigEntry ofAllBrokers(ConfigKey<?> key, Map<String, String> overrides) {
        List<Synonym> synonyms = new ArrayList<>();
        String override = overrides.get(key.name());
        if (override != null) {
            synonyms.add(new Synonym(key.name(), override, Source.ALL_BROKERS));
        }
        synonyms.add(new Synonym(key.name(), key.defaultText(), Source.DEFAULT));
        return new ConfigEntry(key.name(), false, key.doc(), synonyms);
    }

    private List<Synonym> synonyms(ConfigKey<?> key, UnaryOperator<String> format) {
        List<Synonym> synonyms = new ArrayList<>();
        for (Setting dynamic : settings.whileRunning(key)) {
            Source source = dynamic.origin() == Origin.NODE ? Source.BROKER : Source.ALL_BROKERS;
            synonyms.add(new Synonym(key.name(), format.apply(dynamic.text()), source));
        }
        Setting initial = settings.started().all().get(key);
        if (initial != null && initial.origin() != Origin.DEFAULT) {
            synonyms.add(new Synonym(key.name(), format.apply(initial.text()), Source.NODE));
        }
        // A default can depend on the version that bootstrapped the cluster.
        String text =
                initial != null && initial.origin() == Origin.DEFAULT
                        ? initial.text()
                        : key.defaultText();
        String fallback = text.isEmpty() ? "" : format.apply(text);
        synonyms.add(new Synonym(key.name(), fallback, Source.DEFAULT));
        return synonyms;
    }

    private static List<ConfigEntry> sorted(Stream<ConfigEntry> entries) {
        return entries.sorted(Comparator.comparing(ConfigEntry::name)).toList();
    }
}
