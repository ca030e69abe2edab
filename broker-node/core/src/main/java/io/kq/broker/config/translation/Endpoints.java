package io.kq.broker.config.translation;

import io.kq.broker.config.translation.KafkaListener.Protocol;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses Kafka's lists of named listeners. Names are in upper case, as Kafka normalizes them. */
final class Endpoints {

    private static final Pattern ADDRESS =
            Pattern.compile("([\\w-]+)://([\\w.%-]*|\\[[\\w.:%-]+]):(\\d{1,5})");
    private static final Pattern PROTOCOL =
            Pattern.compile(
                    "([\\w-]+)\\s*:\\s*(PLAINTEXT|SSL|SASL_PLAINTEXT|SASL_SSL)",
                    Pattern.CASE_INSENSITIVE);

    record Address(String host, int port) {

        /** To Kafka, no host means all addresses. */
        @Override
        public String toString() {
            return (host.isEmpty() ? "0.0.0.0" : host) + ":" + port;
        }

        boolean isLoopback() {
            return host.matches("localhost|127\\..*|\\[::1]");
        }
    }

    private Endpoints() {}

    /** For {@code listeners}. Empty if an entry is not in Kafka's form, or repeats a name. */
    static Map<String, Address> addresses(String text) {
        return parse(
                text,
                ADDRESS,
                entry -> new Address(entry.group(2), Integer.parseInt(entry.group(3))));
    }

    /** The same for {@code listener.security.protocol.map}. */
    static Map<String, Protocol> protocols(String text) {
        return parse(
                text, PROTOCOL, entry -> Protocol.valueOf(entry.group(2).toUpperCase(Locale.ROOT)));
    }

    /** Without a map, a listener that has a protocol's name has that protocol. */
    static Optional<Protocol> protocolNamed(String name) {
        return Arrays.stream(Protocol.values()).filter(one -> one.name().equals(name)).findFirst();
    }

    private static <T> Map<String, T> parse(
            String text, Pattern form, Function<MatchResult, T> value) {
        Map<String, T> entries = new LinkedHashMap<>();
        for (String entry : KafkaFile.list(text)) {
            Matcher parts = form.matcher(entry);
            if (!parts.matches()
                    || entries.put(parts.group(1).toUpperCase(Locale.ROOT), value.apply(parts))
                            != null) {
                return Map.of();
            }
        }
        return Collections.unmodifiableMap(entries);
    }
}
