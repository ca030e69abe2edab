package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.config.Quantity;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The default retention in a broker's own config file. From {@code metadata.version} 8, each broker
 * records it in the metadata among its dynamic configs, under names that no client can set. It is
 * therefore included in backups, and is removed when the broker is unregistered. Values that equal
 * the built-in defaults are not recorded.
 *
 * @param millis the retention time, or -1 for no limit
 * @param bytes the retention size, or -1 for no limit
 */
public record StaticRetention(long millis, long bytes) {

    public static final String MILLIS_SETTING = "log.retention";
    public static final String BYTES_SETTING = "log.retention.bytes";

    public static final StaticRetention UNLIMITED = new StaticRetention(-1, -1);
    public static final StaticRetention BUILT_IN =
            new StaticRetention(
                    TopicConfig.RETENTION_MS.number(Map.of()),
                    TopicConfig.RETENTION_BYTES.number(Map.of()));

    private static final String PREFIX = "static.";

    public StaticRetention {
        millis = Math.max(-1, millis);
        bytes = Math.max(-1, bytes);
    }

    /** Whether a broker config key holds a recorded static retention, and not a dynamic setting. */
    public static boolean isRecord(String key) {
        return key.startsWith(PREFIX);
    }

    /** Returns the static retention that is recorded in one broker's configs. */
    public static StaticRetention recordedIn(Map<String, String> configs) {
        return BUILT_IN.overriddenBy(configs, PREFIX);
    }

    /**
     * Returns every broker's retention, including that of a broker that a restore has recorded and
     * that has not registered yet.
     */
    public static NavigableMap<Integer, StaticRetention> byBroker(MetadataImage image) {
        NavigableMap<Integer, StaticRetention> all = new TreeMap<>();
        image.replicaHosts().forEach(broker -> all.put(broker.id(), BUILT_IN));
        image.brokerConfigs()
                .byBroker()
                .forEach((id, configs) -> {
                    if (configs.keySet().stream().anyMatch(StaticRetention::isRecord)) {
                        all.put(id, recordedIn(configs));
                    }
                });
        return all;
    }

    /** Returns a copy in which these dynamic settings override the limits. */
    public StaticRetention overriddenBy(Map<String, String> settings) {
        return overriddenBy(settings, "");
    }

    private StaticRetention overriddenBy(Map<String, String> configs, String prefix) {
        return new StaticRetention(
                parse(configs.get(prefix + MILLIS_SETTING), Quantity::millis, millis),
                parse(configs.get(prefix + BYTES_SETTING), Quantity::bytes, bytes));
    }

    private static long parse(@Nullable String text, ToLongFunction<String> parser, long absent) {
        try {
            return text == null ? absent : parser.applyAsLong(text);
        } catch (IllegalArgumentException editedBackup) {
            return -1;
        }
    }

    /** Returns the retention that keeps every record that either of the two keeps. */
    public StaticRetention longest(StaticRetention other) {
        return new StaticRetention(larger(millis, other.millis), larger(bytes, other.bytes));
    }

    private static long larger(long first, long second) {
        return first < 0 || second < 0 ? -1 : Math.max(first, second);
    }

    /** Both limits, by the names of their settings. */
    public NavigableMap<String, String> settings() {
        return new TreeMap<>(
                Map.of(MILLIS_SETTING, Long.toString(millis), BYTES_SETTING, Long.toString(bytes)));
    }

    /** Those of its {@link #settings} that differ from another's. */
    public NavigableMap<String, String> settingsUnlike(StaticRetention other) {
        NavigableMap<String, String> different = settings();
        other.settings().forEach(different::remove);
        return different;
    }

    /** Returns the config changes that record this retention for a broker. */
    public List<BrokerConfigChanged> toRecords(int brokerId) {
        Map<String, String> own = settingsUnlike(BUILT_IN);
        return settings().keySet().stream()
                .map(name ->
                        new BrokerConfigChanged(
                                brokerId, PREFIX + name, Optional.ofNullable(own.get(name))))
                .toList();
    }
}
