package io.kq.broker.config.translation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keys of Kafka that have one explanation. */
record KeyGroup(String reason, Pattern keys) {

    /** The keys are separated by white space, and {@code *} stands for any text. */
    static KeyGroup group(String reason, String keys) {
        String regex = keys.strip().replace(".", "\\.").replace("*", ".*").replaceAll("\\s+", "|");
        return new KeyGroup(reason, Pattern.compile(regex));
    }

    /** That of the first group that has the key. */
    static Optional<String> reason(List<KeyGroup> groups, String key) {
        return groups.stream()
                .filter(group -> group.keys().matcher(key).matches())
                .map(KeyGroup::reason)
                .findFirst();
    }
}
