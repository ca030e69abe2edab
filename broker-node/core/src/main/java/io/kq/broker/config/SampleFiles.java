package io.kq.broker.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The placeholders that the image has where Kafka's images have sample settings. A script's edit of
 * a sample cannot apply, and it may be the one that enables the authorizer, so the node refuses to
 * start after one.
 *
 * <p>Each placeholder is a link to a file with one line. An in-place edit replaces the link, which
 * shows even if no line matched. Blocking.
 */
public final class SampleFiles {

    /** As in {@code deploy/container/stage.sh}. */
    public static final List<String> PATHS =
            Stream.concat(
                            Stream.of(
                                            "/etc/kafka",
                                            "/etc/kafka/kraft",
                                            "/opt/kafka/config",
                                            "/opt/kafka/config/kraft",
                                            "/opt/bitnami/kafka/config/kraft")
                                    .flatMap(SampleFiles::samplesIn),
                            Stream.of(
                                    "/etc/kafka/docker/server.properties",
                                    "/opt/bitnami/kafka/config/server.properties.original"))
                    .toList();

    private static final String MARKER = "# Placeholder: this image has no sample settings.\n";

    /** Written by the image's stand-in for Bitnami's script libraries. */
    private static final String MISSING_FUNCTIONS = "/opt/bitnami/scripts/kafka/missing-functions";

    private static final Pattern AUTHORIZER =
            Pattern.compile("(?m)^\\h*authorizer\\.class\\.name\\h*[=:\\h]\\h*[^\\s=:]");

    private SampleFiles() {}

    private static Stream<String> samplesIn(String directory) {
        return Stream.of("server", "broker", "controller")
                .map(name -> directory + "/" + name + ".properties");
    }

    /** Such a file counts as missing. */
    static boolean isUntouched(String path, Path file) {
        return PATHS.contains(path) && Files.isSymbolicLink(file) && text(file).equals(MARKER);
    }

    /**
     * Refuses if a script has changed something that the node would not apply.
     *
     * @param applied the files that the node takes its settings from
     */
    static void refuseLostEdits(
            List<String> applied, List<Property> variables, ContainerFiles files) {
        String calls = text(files.resolve(MISSING_FUNCTIONS));
        if (!calls.isEmpty()) {
            throw refusal(
                    "a script called "
                            + String.join(", ", calls.lines().distinct().toList())
                            + " of Bitnami's script libraries, which this image lacks");
        }
        boolean hasAuthorizer =
                variables.stream().anyMatch(SampleFiles::namesAuthorizer)
                        || applied.stream().anyMatch(path -> namesAuthorizer(files.resolve(path)));
        for (String path : Stream.concat(PATHS.stream(), applied.stream()).toList()) {
            Path file = files.resolve(path);
            if (!files.exists(path)) {
                continue;
            }
            boolean onlyAppended = Files.isSymbolicLink(file) && text(file).startsWith(MARKER);
            if (text(file).contains(MARKER.strip()) && !(onlyAppended && applied.contains(path))) {
                throw refusal(
                        path
                                + " is an edit of Kafka's sample settings, for which this image has"
                                + " only a placeholder");
            }
            if (!hasAuthorizer && namesAuthorizer(file)) {
                throw refusal(
                        path + " sets authorizer.class.name, but this start ignores the file");
            }
        }
    }

    private static boolean namesAuthorizer(Property variable) {
        return variable.key().matches("KAFKA_(CFG_)?AUTHORIZER_CLASS_NAME")
                && !variable.value().isBlank();
    }

    private static boolean namesAuthorizer(Path file) {
        return AUTHORIZER.matcher(text(file)).find();
    }

    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1) : "";
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "CONFIG_UNREADABLE",
                    file + " cannot be read: " + FileProblem.of(e),
                    "let the container's user read it, or remove it");
        }
    }

    private static StartRefusedException refusal(String problem) {
        return StartRefusedException.config(
                ConfigSources.UNRESOLVED,
                problem,
                "give these settings as KAFKA_ variables instead, and create the container again"
                        + " (docs/deploy/containers.md)");
    }
}
