package io.kq.broker.config;

import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.BrokerSynonyms;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that are defaults of topic configs, with Kafka's names and precedence. */
public final class TopicDefaultKeys {

    private static final Map<TopicConfig, ConfigKey<?>> BY_CONFIG = keys();

    /** Only the active controller's static value applies, and only through the metadata. */
    public static final ConfigKey<?> MIN_INSYNC_REPLICAS =
            of(TopicConfig.MIN_INSYNC_REPLICAS).orElseThrow();

    /** The stronger one first, where a config has two. */
    private static final List<Fallback> FALLBACKS =
            List.of(
                    fallback(
                            "log.retention.minutes",
                            TopicConfig.RETENTION_MS,
                            Duration.ofMinutes(1)),
                    fallback("log.retention.hours", TopicConfig.RETENTION_MS, Duration.ofHours(1)),
                    fallback("log.roll.hours", TopicConfig.SEGMENT_MS, Duration.ofHours(1)),
                    fallback(
                            "log.roll.jitter.hours",
                            TopicConfig.SEGMENT_JITTER_MS,
                            Duration.ofHours(1)),
                    fallback(
                            "log.flush.scheduler.interval.ms",
                            TopicConfig.FLUSH_MS,
                            Duration.ofMillis(1)));

    /** Those that are declared here and can be changed at runtime. */
    static final List<ConfigKey<?>> LIVE =
            BrokerSynonyms.NAMES.keySet().stream()
                    .<ConfigKey<?>>map(config -> of(config).orElseThrow())
                    .toList();

    /** All that are declared here. */
    static final List<ConfigKey<?>> ALL =
            Stream.concat(LIVE.stream(), FALLBACKS.stream().<ConfigKey<?>>map(Fallback::key))
                    .toList();

    /** Kafka's spelling of two settings that kq has under other names. */
    static final Map<String, ConfigKey<?>> ALIASES =
            Map.of(
                    "log.retention.ms",
                    NodeKeys.LOG_RETENTION,
                    "message.max.bytes",
                    NodeKeys.MAX_MESSAGE_BYTES);

    private TopicDefaultKeys() {}

    /** A static setting in another unit, which applies if the config's main setting is not set. */
    public record Fallback(ConfigKey<Long> key, TopicConfig config, Duration unit) {

        /** Empty if it is not set. Any negative retention is unlimited, as in Kafka. */
        public Optional<Long> millis(Settings settings) {
            return settings.find(key).map(count -> count < 0 ? -1 : count * unit.toMillis());
        }
    }

    /** The main setting for a config's default; empty if it has none. */
    public static Optional<ConfigKey<?>> of(TopicConfig config) {
        return Optional.ofNullable(BY_CONFIG.get(config));
    }

    /** The config whose main setting this is. */
    public static Optional<TopicConfig> configOf(ConfigKey<?> key) {
        return BY_CONFIG.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(key.name()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** In order of precedence. */
    public static List<Fallback> fallbacks(TopicConfig config) {
        return FALLBACKS.stream().filter(fallback -> fallback.config() == config).toList();
    }

    /** For a fallback and its value: the same as {@code name=value} of the main setting. */
    static Optional<String> mainSetting(ConfigKey<?> key, Optional<String> value) {
        String count = value.orElse("").strip();
        String unit =
                key.name().endsWith("hours") ? "h" : key.name().endsWith("minutes") ? "m" : "";
        return FALLBACKS.stream()
                .filter(fallback -> fallback.key().equals(key))
                .findFirst()
                .flatMap(fallback -> of(fallback.config()))
                .map(main -> main.name() + (count.matches("\\d+") ? "=" + count + unit : ""));
    }

    /** kq's name of a setting that may have Kafka's. */
    public static String canonical(String name) {
        ConfigKey<?> key = ALIASES.get(name);
        return key == null ? name : key.name();
    }

    /** The {@code min.insync.replicas} of these settings, or {@link MinIsr#NO_DEFAULT}. */
    public static int minIsr(Settings settings) {
        return settings.find(MIN_INSYNC_REPLICAS)
                .map(value -> Integer.parseInt(value.toString()))
                .orElse(MinIsr.NO_DEFAULT);
    }

    /** The defaults that this node applies, in plain form: all but {@code min.insync.replicas}. */
    public static Map<TopicConfig, String> values(Settings settings) {
        Map<TopicConfig, String> values = new EnumMap<>(TopicConfig.class);
        BY_CONFIG.forEach((config, key) -> {
            if (config != TopicConfig.MIN_INSYNC_REPLICAS) {
                values.put(config, value(config, key, settings));
            }
        });
        return values;
    }

    private static String value(TopicConfig config, ConfigKey<?> key, Settings settings) {
        Setting main = settings.all().get(key);
        if (main == null || main.origin() == Origin.DEFAULT) {
            for (Fallback fallback : fallbacks(config)) {
                Optional<Long> millis = fallback.millis(settings);
                if (millis.isPresent()) {
                    return millis.get().toString();
                }
            }
        }
        Object value = settings.get(key);
        return value instanceof Duration duration
                ? Long.toString(duration.toMillis())
                : value.toString();
    }

    /** What contradicts itself among defaults in plain form, as a message. */
    public static Optional<String> conflict(Map<TopicConfig, String> values) {
        List<String> named = new ArrayList<>();
        List<Long> lags = new ArrayList<>();
        for (TopicConfig config :
                List.of(TopicConfig.MIN_COMPACTION_LAG_MS, TopicConfig.MAX_COMPACTION_LAG_MS)) {
            String value = values.getOrDefault(config, config.defaultValue());
            named.add(BrokerSynonyms.NAMES.get(config) + "=" + value);
            lags.add(Long.parseLong(value));
        }
        return lags.get(0) > lags.get(1)
                ? Optional.of(String.join(" is more than ", named))
                : Optional.empty();
    }

    private static Map<TopicConfig, ConfigKey<?>> keys() {
        Map<TopicConfig, ConfigKey<?>> keys = new EnumMap<>(TopicConfig.class);
        BrokerSynonyms.NAMES.forEach((config, name) -> keys.put(config, key(name, config)));
        keys.put(TopicConfig.SEGMENT_BYTES, NodeKeys.LOG_SEGMENT_BYTES);
        keys.put(TopicConfig.RETENTION_MS, NodeKeys.LOG_RETENTION);
        keys.put(TopicConfig.RETENTION_BYTES, NodeKeys.LOG_RETENTION_BYTES);
        keys.put(TopicConfig.MAX_MESSAGE_BYTES, NodeKeys.MAX_MESSAGE_BYTES);
        keys.put(TopicConfig.FLUSH, NodeKeys.FLUSH);
        keys.put(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE, TopicKeys.UNCLEAN_LEADER_ELECTION);
        return Collections.unmodifiableMap(keys);
    }

    private static ConfigKey<String> key(String name, TopicConfig config) {
        ConfigType<String> type =
                new ConfigType<>(config.type(), config.range(), text -> plain(config, text));
        String doc = "The default of the topic config `" + config.key() + "`";
        if (config == TopicConfig.MIN_INSYNC_REPLICAS) {
            return ConfigKey.absent(
                            name,
                            type,
                            "2 for three or more replicas, else 1",
                            doc
                                    + ", limited to each partition's number of replicas. The active"
                                    + " controller's value applies, so give all nodes the same one."
                                    + " At runtime it can be set only for all brokers. It has no"
                                    + " effect below `metadata.version` 7.")
                    .asClusterWide();
        }
        boolean inert = config.effect() == TopicConfig.Effect.INERT;
        return ConfigKey.of(
                name, type, config.defaultValue(), doc + (inert ? ", which has no effect." : "."));
    }

    private static String plain(TopicConfig config, String text) {
        try {
            return config.normalize(text);
        } catch (RejectedException e) {
            throw new IllegalArgumentException("is not a valid value", e);
        }
    }

    private static Fallback fallback(String name, TopicConfig config, Duration unit) {
        long min =
                config == TopicConfig.RETENTION_MS
                        ? Long.MIN_VALUE
                        : config == TopicConfig.SEGMENT_MS ? 1 : 0;
        ConfigType<Long> type = ConfigType.wholeNumber(min, Long.MAX_VALUE / unit.toMillis());
        String main = of(config).orElseThrow().name();
        String stronger = name.equals("log.retention.hours") ? " nor `log.retention.minutes`" : "";
        String doc =
                "Sets `"
                        + main
                        + "` in the unit of its name, "
                        + (stronger.isEmpty()
                                ? "unless that is set."
                                : "if neither that" + stronger + " is set.");
        return new Fallback(ConfigKey.absent(name, type, "none", doc), config, unit);
    }
}
