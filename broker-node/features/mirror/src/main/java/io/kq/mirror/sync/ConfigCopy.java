package io.kq.mirror.sync;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.source.SourceAdmin;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The configs with which a topic behaves as on the source. They come from the values in effect
 * there: this cluster's default retention would otherwise delete history. Pure.
 *
 * @param unsupported configs that the topic sets and kq cannot take, as {@code name=value}
 */
record ConfigCopy(Map<String, String> configs, List<String> unsupported) {

    /** Always set, so that they do not depend on a node's defaults. */
    private static final Set<TopicConfig> RETENTION =
            EnumSet.of(
                    TopicConfig.CLEANUP_POLICY,
                    TopicConfig.RETENTION_MS,
                    TopicConfig.RETENTION_BYTES,
                    TopicConfig.DELETE_RETENTION_MS);

    private static final List<TopicConfig> TIERING =
            List.of(
                    TopicConfig.REMOTE_STORAGE_ENABLE,
                    TopicConfig.LOCAL_RETENTION_MS,
                    TopicConfig.LOCAL_RETENTION_BYTES);

    /** Before Kafka 3.6, one config limited timestamps in both directions. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    /** Stands in for configs that are skipped. */
    static final SourceAdmin.Configs KEEP_EVERYTHING =
            new SourceAdmin.Configs(
                    Map.of(
                            "cleanup.policy",
                            "delete",
                            "retention.ms",
                            "-1",
                            "retention.bytes",
                            "-1"),
                    Set.of());

    /** For a cluster with these defaults. */
    static ConfigCopy of(SourceAdmin.Configs source, Map<TopicConfig, String> defaults) {
        Map<String, String> values = new TreeMap<>(source.values());
        String difference = values.remove(TIMESTAMP_DIFFERENCE);
        if (difference != null) {
            for (TopicConfig limit :
                    List.of(
                            TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                            TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS)) {
                values.merge(
                        limit.key(),
                        difference,
                        (own, both) -> own.equals(Long.toString(Long.MAX_VALUE)) ? both : own);
            }
        }
        ConfigCopy copy = new ConfigCopy(new TreeMap<>(), new ArrayList<>());
        values.forEach((key, value) -> {
            TopicConfig config = TopicConfig.of(key).orElse(null);
            boolean own = source.own().contains(key);
            if (config == null && own) {
                copy.unsupported.add(key + "=" + value);
            } else if (config != null && isFollowed(config)) {
                copy.take(config, value, own, defaults.getOrDefault(config, config.defaultValue()));
            }
        });
        if ("".equals(values.get(TopicConfig.CLEANUP_POLICY.key()))) {
            // An empty policy keeps everything.
            copy.configs.putAll(KEEP_EVERYTHING.values());
        }
        return copy;
    }

    /** Leaves out the hold on jobs where it cannot be stored yet. The comparison reports that. */
    ConfigCopy supportedAt(int metadataVersion) {
        Map<String, String> supported = new TreeMap<>(configs);
        if (!Capability.RECORDED_JOB_HOLDS.isSupportedAt(metadataVersion)) {
            supported.remove(TopicConfig.SHARE_RETENTION_HOLDERS.key());
            supported.remove(TopicConfig.SHARE_RETENTION_HOLD_MS.key());
        }
        return new ConfigCopy(supported, unsupported);
    }

    private void take(TopicConfig config, String value, boolean own, String defaultValue) {
        try {
            String plain = config.normalize(value);
            if (own || RETENTION.contains(config) || !plain.equals(defaultValue)) {
                configs.put(config.key(), plain);
            }
        } catch (RejectedException outOfRange) {
            unsupported.add(config.key() + "=" + value);
        }
    }

    /** The others depend on this cluster's brokers and object store, or have no effect. */
    private static boolean isFollowed(TopicConfig config) {
        return config.effect() == TopicConfig.Effect.APPLIED
                && config != TopicConfig.MIN_INSYNC_REPLICAS
                && !config.key().startsWith("remote.")
                && !config.key().startsWith("local.");
    }

    /** What a new copy of a tiered topic needs to be tiered too; empty for any other. */
    static Map<String, String> tiering(SourceAdmin.Configs source) {
        Map<String, String> configs = new TreeMap<>();
        if (Boolean.parseBoolean(source.values().get(TopicConfig.REMOTE_STORAGE_ENABLE.key()))) {
            TIERING.forEach(config ->
                    configs.put(
                            config.key(),
                            source.values().getOrDefault(config.key(), config.defaultValue())));
        }
        return configs;
    }

    /**
     * The edits that a copy needs. A config that the source does not know stays as it is.
     *
     * @param ownRetention retention is set here, not on the source
     */
    List<ConfigEdit> edits(
            SourceAdmin.Configs source, Map<String, String> current, boolean ownRetention) {
        List<ConfigEdit> edits = new ArrayList<>();
        for (TopicConfig config : TopicConfig.values()) {
            String key = config.key();
            String wanted = configs.get(key);
            if (!isFollowed(config)
                    || (ownRetention && key.startsWith("retention."))
                    || Objects.equals(wanted, current.get(key))) {
                continue;
            }
            if (wanted != null) {
                edits.add(ConfigEdit.set(key, wanted));
            } else if (knows(source, config)) {
                edits.add(ConfigEdit.delete(key));
            }
        }
        return edits;
    }

    /** kq lists a topic's hold only where it is set, but the holders on every topic with jobs. */
    private static boolean knows(SourceAdmin.Configs source, TopicConfig config) {
        return source.values().containsKey(config.key())
                || (config == TopicConfig.SHARE_RETENTION_HOLD_MS
                        && source.values().containsKey(TopicConfig.SHARE_RETENTION_HOLDERS.key()));
    }

    /**
     * A topic's own {@code min.insync.replicas} is copied, and the source's default only if it is
     * higher. Neither may exceed the copy's replicas.
     */
    static Optional<ConfigEdit> minIsr(SourceAdmin.Configs source, TopicImage copy) {
        String value = source.values().getOrDefault(MinIsr.KEY, "");
        if (!value.matches("[1-9]\\d{0,8}") || Integer.parseInt(value) > copy.replicationFactor()) {
            return Optional.empty();
        }
        boolean due =
                source.own().contains(MinIsr.KEY)
                        ? !value.equals(copy.configs().get(MinIsr.KEY))
                        : Integer.parseInt(value) > copy.minIsr();
        return due ? Optional.of(ConfigEdit.set(MinIsr.KEY, value)) : Optional.empty();
    }
}
