package io.kq.broker.config.translation;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the {@code user_NAME="PASSWORD"} options of a JAAS entry for SASL/PLAIN. */
final class PlainUsers {

    private static final String PREFIX = "user_";

    private PlainUsers() {}

    /** The passwords as they are written, by user. */
    static SortedMap<String, String> of(String jaas) {
        return inModules(List.of(JaasOptions.written(jaas)));
    }

    /**
     * The passwords in the options of login modules, by user. As in Kafka, the first one counts.
     */
    static SortedMap<String, String> inModules(List<Map<String, ?>> modules) {
        SortedMap<String, String> users = new TreeMap<>();
        modules.stream()
                .flatMap(options -> options.entrySet().stream())
                .filter(option -> option.getKey().startsWith(PREFIX))
                .forEach(option ->
                        users.putIfAbsent(
                                option.getKey().substring(PREFIX.length()),
                                String.valueOf(option.getValue())));
        return users;
    }

    /** Those of {@link #of} without their quotes and escapes, as Kafka's parser reads them. */
    static SortedMap<String, String> passwords(String jaas) {
        SortedMap<String, String> users = of(jaas);
        users.replaceAll((user, written) -> JaasOptions.unquote(written));
        return users;
    }
}
