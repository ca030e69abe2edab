package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Keeps an ignored variable from lowering the replication of topics. Release 0.4.0 applies the
 * variables of all images and prefers Bitnami's, so a cluster may rely on one that its Kafka image
 * would not read.
 */
final class ReplicationVariables {

    private static final List<String> KEYS =
            List.of("default.replication.factor", "min.insync.replicas");

    /** Both defaults depend on the number of brokers or replicas, and can be this low. */
    private static final String LOWEST_DEFAULT = "1";

    private ReplicationVariables() {}

    /**
     * Refuses each variable that asks for more than the result has.
     *
     * @param settings what the variables of all images set, whether it applies or not
     * @param variables the whole environment
     */
    static void refuseLowered(List<Property> settings, List<Property> variables, ImageLines lines) {
        for (String key : KEYS) {
            boolean isOverridden =
                    variables.stream()
                            .anyMatch(one ->
                                    one.key().equals(ownName(key)) && !one.value().isBlank());
            boolean isRefused =
                    lines.file().find(KafkaTranslation.UNRESOLVED_PREFIX + key).isPresent();
            if (!isOverridden && !isRefused) {
                settings.stream()
                        .filter(line -> line.key().equals(key))
                        .max(Comparator.comparing(ReplicationVariables::isBitnamis))
                        .ifPresent(wanted -> refuseIfLowered(wanted, lines));
            }
        }
    }

    private static void refuseIfLowered(Property wanted, ImageLines lines) {
        Optional<Property> applied = lines.file().find(wanted.key());
        if (!isAtLeast(
                applied.map(KafkaFile::value).orElse(LOWEST_DEFAULT), KafkaFile.value(wanted))) {
            lines.refuse(
                    wanted,
                    "Kafka's image would ignore it, and "
                            + applied.map(Property::place).orElse("the default")
                            + " can give a lower "
                            + wanted.key()
                            + ". To apply it, rename it to "
                            + ownName(wanted.key()));
        }
    }

    private static boolean isAtLeast(String applied, String wanted) {
        try {
            return Integer.parseInt(applied) >= Integer.parseInt(wanted);
        } catch (NumberFormatException e) {
            return applied.equals(wanted);
        }
    }

    private static boolean isBitnamis(Property line) {
        return line.place().startsWith(ImageVariables.BITNAMI_PREFIX);
    }

    private static String ownName(String key) {
        return "KQ_CONF_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
