package io.kq.broker.config;

import io.kq.metadata.image.BrokerImage;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The client listeners beside the default one, by name.
 *
 * @param bound where each listens
 * @param advertised the addresses for clients, where they differ
 */
public record NamedListeners(
        SortedMap<String, HostPort> bound, SortedMap<String, HostPort> advertised) {

    private static final int COUNT_MAX = 8;
    private static final Pattern NAME = Pattern.compile("[A-Z][A-Z0-9_]{0,31}");
    private static final String SEPARATOR = "://";

    /**
     * As the settings have them.
     *
     * @throws StartRefusedException an advertised address has no listener
     */
    public static NamedListeners of(Settings settings) {
        NamedListeners listeners =
                new NamedListeners(
                        settings.find(ListenerKeys.NAMED_LISTENERS)
                                .orElse(Collections.emptySortedMap()),
                        settings.find(ListenerKeys.ADVERTISED_NAMED_LISTENERS)
                                .orElse(Collections.emptySortedMap()));
        for (String name : listeners.advertised().keySet()) {
            if (!listeners.bound().containsKey(name)) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "advertised.named.listeners has " + name + ", but named.listeners does not",
                        "add " + name + "://host:port to named.listeners, or correct the name");
            }
        }
        return listeners;
    }

    /** Each listener under the name by which messages refer to its setting. */
    public Map<String, HostPort> bySetting() {
        Map<String, HostPort> settings = new TreeMap<>();
        bound.forEach((name, address) -> settings.put(setting(name), address));
        return settings;
    }

    /** How messages refer to the setting of one listener. */
    public static String setting(String name) {
        return ListenerKeys.NAMED_LISTENERS.name() + "[" + name + "]";
    }

    /** {@code NAME://host:port,...}. Names are case-insensitive, as Kafka's are. */
    static ConfigType<SortedMap<String, HostPort>> type() {
        return new ConfigType<>(
                "NAME://host:port, ...",
                "at most " + COUNT_MAX + " entries",
                NamedListeners::parse);
    }

    private static SortedMap<String, HostPort> parse(String text) {
        SortedMap<String, HostPort> listeners = new TreeMap<>();
        for (String entry : text.split(",", -1)) {
            int separator = entry.indexOf(SEPARATOR);
            if (separator < 0) {
                throw new IllegalArgumentException(
                        "has an entry without a name; write EXTERNAL://host:port");
            }
            String name = unreservedName(entry.substring(0, separator));
            String address = entry.substring(separator + SEPARATOR.length()).strip();
            if (listeners.put(name, HostPort.parse(address)) != null) {
                throw new IllegalArgumentException("lists " + name + " twice");
            }
        }
        if (listeners.size() > COUNT_MAX) {
            throw new IllegalArgumentException("has more than " + COUNT_MAX + " entries");
        }
        return Collections.unmodifiableSortedMap(listeners);
    }

    /** A listener's name, in upper case. */
    static String name(String text) {
        String name = text.strip().toUpperCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "has the invalid name '"
                            + name
                            + "'; use a letter and up to 31 more letters, digits or '_'");
        }
        return name;
    }

    static String unreservedName(String text) {
        String name = name(text);
        if (name.equals(BrokerImage.CLIENT_LISTENER) || name.equals(BrokerImage.NODE_LISTENER)) {
            throw new IllegalArgumentException("has the reserved name " + name);
        }
        return name;
    }
}
