package io.kq.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.translation.KafkaJvm;
import io.kq.runtime.text.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What {@code check-config} prints for a file named {@code f}.
 *
 * @param errors those about unresolved lines; empty if there are none
 */
record Translated(List<String> lines, String errors) {

    static Translated of(String text) throws InputException {
        return of(text, KafkaJvm.UNKNOWN);
    }

    static Translated of(String text, KafkaJvm jvm) throws InputException {
        List<String> lines = new ArrayList<>();
        try {
            ConfigSources.ofNode().translate(parse(text), jvm, lines::add);
            return new Translated(lines, "");
        } catch (StartRefusedException refused) {
            return new Translated(lines, refused.forPeople());
        }
    }

    static SettingsFile parse(String text) throws InputException {
        return SettingsFile.parse("f", text.getBytes(UTF_8));
    }

    String text() {
        return String.join("\n", lines);
    }

    List<String> settings() {
        return lines.stream().filter(line -> !line.startsWith("#")).toList();
    }

    /** What a node makes of the result. */
    Settings resolve() throws InputException {
        return ConfigSources.ofNode().resolve(parse(text()).properties(), Map.of(), List.of());
    }
}
