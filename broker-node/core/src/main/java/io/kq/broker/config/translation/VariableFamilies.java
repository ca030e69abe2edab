package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses between {@code KAFKA_X}, which Apache's and Confluent's images read, and Bitnami's {@code
 * KAFKA_CFG_X}. The image's name is gone, so the variables without which a broker cannot start show
 * which one was meant.
 */
final class VariableFamilies {

    private enum Image {
        APACHE_OR_CONFLUENT,
        BITNAMI,
        UNKNOWN
    }

    private static final Set<String> ESSENTIAL =
            Set.of(
                    "process.roles",
                    "controller.listener.names",
                    "zookeeper.connect",
                    "listeners",
                    "advertised.listeners");

    /** Bitnami's image also reads these as {@code KAFKA_X}, and prefers that. */
    private static final Pattern BITNAMI_ALIAS =
            Pattern.compile(
                    """
                    (advertised.)?listeners | listener.security.protocol.map | inter.broker.listener.name
                    | (broker|node).id | process.roles | controller.quorum.voters | zookeeper.*
                    | (default|offsets.topic|transaction.state.log).replication.factor
                    | transaction.state.log.min.isr | (delete.topic|auto.create.topics).enable
                    | log.(dirs|flush.interval.(messages|ms)|retention.(bytes|hours))
                    | (log.)?segment.bytes | (message.max|max.message).bytes
                    | num.(partitions|(io|network|recovery).threads.*) | socket.*.bytes
                    | log.message.format.version | ssl.endpoint.identification.algorithm
                    """,
                    Pattern.COMMENTS);

    private final Map<String, Property> plain = new LinkedHashMap<>();
    private final Map<String, Property> prefixed = new LinkedHashMap<>();
    private final Image image;

    /**
     * Decides on the image.
     *
     * @param settings each has its variable's name as its place
     * @param hasApacheFile whether a file is mounted where only Apache's image looks
     * @param hasBitnamiSign whether anything but a setting suggests Bitnami's image
     */
    VariableFamilies(List<Property> settings, boolean hasApacheFile, boolean hasBitnamiSign) {
        for (Property line : settings) {
            (line.place().startsWith(ImageVariables.BITNAMI_PREFIX) ? prefixed : plain)
                    .put(line.key(), line);
        }
        boolean fitsApache =
                hasApacheFile
                        || plain.containsKey("controller.listener.names")
                        || plain.keySet()
                                .containsAll(Set.of("zookeeper.connect", "advertised.listeners"));
        boolean fitsBitnami = hasBitnamiSign || ESSENTIAL.stream().anyMatch(prefixed::containsKey);
        if (fitsBitnami && !fitsApache) {
            image = Image.BITNAMI;
        } else if (prefixed.isEmpty() || (fitsApache && !fitsBitnami)) {
            image = Image.APACHE_OR_CONFLUENT;
        } else {
            image = plain.isEmpty() && !fitsApache ? Image.BITNAMI : Image.UNKNOWN;
        }
    }

    boolean mayBeBitnami() {
        return image != Image.APACHE_OR_CONFLUENT;
    }

    /** One of Bitnami's variables in a definition for another image. */
    Optional<Property> bitnamiLeftover() {
        return mayBeBitnami() ? Optional.empty() : prefixed.values().stream().findFirst();
    }

    /** Adds the settings that apply, and reports the others. */
    void addTo(ImageLines lines) {
        for (Property line : plain.values()) {
            Property other = prefixed.get(line.key());
            boolean isRead =
                    image == Image.APACHE_OR_CONFLUENT
                            || BITNAMI_ALIAS.matcher(line.key()).matches();
            if (other == null) {
                addSingle(line, isRead, ImageVariables.BITNAMI_PREFIX, lines);
            } else if (isRead || KafkaFile.value(line).equals(KafkaFile.value(other))) {
                lines.prefer(line, other);
            } else if (image == Image.BITNAMI) {
                lines.prefer(other, line);
            } else {
                lines.refuseConflict(line, other);
            }
        }
        prefixed.values().stream()
                .filter(line -> !plain.containsKey(line.key()))
                .forEach(line ->
                        addSingle(line, image == Image.BITNAMI, ImageVariables.PREFIX, lines));
    }

    private void addSingle(Property line, boolean isRead, String otherPrefix, ImageLines lines) {
        String otherName = line.place().replaceFirst("^KAFKA_(CFG_)?", otherPrefix);
        String doubt =
                "only some of Kafka's images read it, and the other variables do not show which one"
                        + " was meant";
        if (isRead) {
            lines.put(line);
        } else if (image != Image.UNKNOWN) {
            String meant = image == Image.BITNAMI ? "Bitnami's" : "Apache's or Confluent's";
            lines.ignore(
                    line,
                    "the other variables are for "
                            + meant
                            + " image, which ignores this one. To apply it, rename it to "
                            + otherName);
        } else if (lines.isCritical(line)) {
            lines.refuse(line, doubt + ". To apply it, also set " + otherName);
        } else {
            lines.put(line);
            lines.note(line, "applied, although " + doubt);
        }
    }
}
