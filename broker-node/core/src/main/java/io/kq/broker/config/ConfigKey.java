package io.kq.broker.config;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One setting: declared once, read nowhere else.
 *
 * @param name dotted, lower case, without {@code _} and {@code -}, so that {@link #variable()} maps
 *     one to one. Only the name of a {@linkplain #forListener listener} in it may have a {@code _}.
 * @param defaultText in the form a person would write it; empty: the setting may be absent
 * @param defaultNote what the reference shows in place of the default; empty: the default itself
 * @param doc one or two sentences, for the reference
 * @param clusterWide whether a change at runtime must be for all brokers. The active controller
 *     applies such a setting, so one broker's value would come and go with controller elections.
 * @param defaultChange the default of newer clusters, if it differs from {@code defaultText}
 */
public record ConfigKey<T>(
        String name,
        ConfigType<T> type,
        String defaultText,
        String defaultNote,
        String doc,
        boolean clusterWide,
        Optional<DefaultChange> defaultChange) {

    /** Prefix of environment variables that are settings. */
    public static final String VARIABLE_PREFIX = "KQ_CONF_";

    private static final String LISTENER_PREFIX = "listener.name.";

    /** The listener's name, and the name of the setting that it overrides. */
    static final Pattern OF_LISTENER =
            Pattern.compile(Pattern.quote(LISTENER_PREFIX) + "([a-z][a-z0-9_]{0,31})\\.(.+)");

    public ConfigKey {
        if (!OF_LISTENER.matcher(name).matches() && !name.matches("[a-z]+(\\.[a-z][a-z0-9]*)*")) {
            throw new IllegalArgumentException("invalid setting name: " + name);
        }
    }

    static <T> ConfigKey<T> of(String name, ConfigType<T> type, String defaultText, String doc) {
        return new ConfigKey<>(name, type, defaultText, "", doc, false, Optional.empty());
    }

    /** A setting without a value by default; {@code note} says what happens then. */
    static <T> ConfigKey<T> absent(String name, ConfigType<T> type, String note, String doc) {
        return new ConfigKey<>(name, type, "", note, doc, false, Optional.empty());
    }

    /** A setting that has a value by default only {@linkplain #defaultSince in newer clusters}. */
    static <T> ConfigKey<T> absent(String name, ConfigType<T> type, String doc) {
        return absent(name, type, "", doc);
    }

    /**
     * The same setting, with another default in clusters bootstrapped at {@code level} or later.
     */
    ConfigKey<T> defaultSince(int level, String value, DefaultChange.Note note) {
        return with(new DefaultChange(level, value, note, false));
    }

    /** The same for a flag that is on only in newer clusters. */
    ConfigKey<T> enabledSince(int level, String purpose) {
        return defaultSince(level, "true", new DefaultChange.Note("false", "true", purpose));
    }

    /** The same setting, with a changed default that is {@link DefaultChange#appliedByReader}. */
    ConfigKey<T> appliedByReader() {
        DefaultChange change = defaultChange.orElseThrow();
        return with(new DefaultChange(change.level(), change.value(), change.note(), true));
    }

    private ConfigKey<T> with(DefaultChange change) {
        return new ConfigKey<>(
                name, type, defaultText, change.summary(), doc, clusterWide, Optional.of(change));
    }

    /**
     * The {@linkplain #defaultSince changed default}, or empty if the cluster is too old for it.
     */
    public Optional<T> changedDefaultIn(ClusterInfo cluster) {
        return defaultChange
                .filter(change -> change.appliesTo(cluster))
                .map(change -> type.parser().apply(change.value()));
    }

    /** The same setting, declared {@link #clusterWide}. */
    ConfigKey<T> asClusterWide() {
        return new ConfigKey<>(name, type, defaultText, defaultNote, doc, true, defaultChange);
    }

    /** The setting that overrides this one for one listener. It has no default. */
    public ConfigKey<T> forListener(String listener) {
        String prefix = LISTENER_PREFIX + listener.toLowerCase(Locale.ROOT) + ".";
        return absent(prefix + name, type, "`" + name + "`", doc);
    }

    /** The listener of a setting {@linkplain #forListener for one listener}, in upper case. */
    public Optional<String> listener() {
        Matcher parts = OF_LISTENER.matcher(name);
        return parts.matches()
                ? Optional.of(parts.group(1).toUpperCase(Locale.ROOT))
                : Optional.empty();
    }

    /** Whether its value must appear in no log, message or response. */
    public boolean isSecret() {
        return type.name().equals(ConfigType.SECRET);
    }

    /** The text of a value as it may be shown. */
    public String shown(String text) {
        if (type.name().equals(ConfigType.URL)) {
            // Where a secret ends is not certain in a URL that is wrong.
            return text.replaceFirst("(?s)^(\\w+://)?.*[@?].*", "$1[hidden]");
        }
        return isSecret() && !text.isEmpty() ? "[hidden]" : text;
    }

    /** The environment variable that sets it, for example {@code KQ_CONF_NODE_ID}. */
    public String variable() {
        return variable(name);
    }

    static String variable(String name) {
        return VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
