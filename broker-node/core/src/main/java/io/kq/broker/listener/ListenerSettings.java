package io.kq.broker.listener;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.Settings;
import java.util.Optional;

/** The settings as one listener sees them: those with its prefix override those without. */
record ListenerSettings(Settings node, String name) {

    /** The value that is set with this listener's prefix. */
    <T> Optional<T> own(ConfigKey<T> key) {
        return node.find(key.forListener(name));
    }

    <T> Optional<T> find(ConfigKey<T> key) {
        return own(key).or(() -> node.find(key));
    }

    /** The value of a setting that has a default. */
    <T> T get(ConfigKey<T> key) {
        return own(key).orElseGet(() -> node.get(key));
    }

    /** The name of the setting with this listener's prefix. */
    String ownName(ConfigKey<?> key) {
        return key.forListener(name).name();
    }
}
