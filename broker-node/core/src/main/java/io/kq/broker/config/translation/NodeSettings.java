package io.kq.broker.config.translation;

import java.util.Optional;

/** What the translation knows of a node's settings. */
@FunctionalInterface
public interface NodeSettings {

    boolean has(String key);

    /** The end of the setting's range that a number exceeds; empty for any other value. */
    default Optional<Long> exceededLimit(String key, String value) {
        return Optional.empty();
    }
}
