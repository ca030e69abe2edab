package io.kq.broker.config.translation;

import java.util.List;

/**
 * What takes the place of one of Kafka's settings.
 *
 * @param settings as {@code key=value}, with the user's value; empty: nothing does
 * @param note what differs, or what to do instead. It never quotes a secret, and is empty only if
 *     there are settings
 */
public record Equivalent(List<String> settings, String note) {

    public Equivalent {
        settings = List.copyOf(settings);
    }

    static Equivalent of(String key, String value) {
        return new Equivalent(List.of(key + "=" + value), "");
    }

    static Equivalent none(String note) {
        return new Equivalent(List.of(), note);
    }

    Equivalent withNote(String text) {
        return new Equivalent(settings, text);
    }
}
