package io.kq.broker.config.translation;

import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * What a Kafka broker takes from the options of its JVM.
 *
 * @param options the value of {@code KAFKA_OPTS}
 * @param paths finds a file of the broker
 */
public record KafkaJvm(String options, Function<String, Path> paths) {

    /** For settings that come without the broker's environment. */
    public static final KafkaJvm UNKNOWN = of(Map.of());

    static final String JAAS_FILE = "java.security.auth.login.config";

    private static final String SECTION = "KafkaServer";

    /** A broker that is started in this environment and directory. */
    public static KafkaJvm of(Map<String, String> environment) {
        return new KafkaJvm(environment.getOrDefault("KAFKA_OPTS", ""), Path::of);
    }

    /** The value of a {@code -D} option. The last one wins. */
    Optional<String> property(String name) {
        return Pattern.compile("-D" + Pattern.quote(name) + "==?[\"']?([^\\s\"']+)")
                .matcher(options)
                .results()
                .map(option -> option.group(1))
                .reduce((earlier, later) -> later);
    }

    /** The options of each login module of this class that a JAAS file gives a listener. */
    List<Map<String, ?>> modules(String jaasFile, String listener, String simpleClassName)
            throws IOException {
        Configuration jaas;
        try {
            Path file = paths.apply(jaasFile.replaceFirst("^file:(//)?", ""));
            jaas = Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (NoSuchAlgorithmException unreadable) {
            throw new IOException(unreadable);
        }
        return Stream.of(listener.toLowerCase(Locale.ROOT) + "." + SECTION, SECTION)
                .map(jaas::getAppConfigurationEntry)
                .filter(Objects::nonNull)
                .limit(1)
                .flatMap(Stream::of)
                .filter(module -> module.getLoginModuleName().endsWith("." + simpleClassName))
                .<Map<String, ?>>map(AppConfigurationEntry::getOptions)
                .toList();
    }

    /** Leaves out the options, which may have secrets. */
    @Override
    public String toString() {
        return "KafkaJvm";
    }
}
