package io.kq.broker.compose;

import io.kq.broker.config.ContainerFiles;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the text of a service's command, of the mounted scripts that it names and of its init
 * scripts shows. Nothing is run. Blocking.
 */
public final class ServiceScripts {

    private static final String INIT_DIRECTORY = "/docker-entrypoint-initdb.d";
    private static final Pattern SCRIPT = Pattern.compile("/[\\w./-]+\\.sh\\b");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\h*#.*");

    /**
     * Bitnami's script libraries, and Kafka's sample settings unless {@code kafka-storage} gets
     * them, which reads no file.
     */
    private static final Pattern ONLY_IN_KAFKAS_IMAGES =
            Pattern.compile(
                    "/opt/bitnami/scripts/(lib\\w+|kafka-env)\\.sh"
                            + "|(?<!-c |--config[ =])"
                            + "(/etc/kafka(/kraft)?|/opt/(bitnami/)?kafka/config/kraft)"
                            + "/(server|broker|controller)\\.properties");

    private final ComposeService service;
    private final ContainerFiles files;
    private final StartCommand start;
    private final StartCommand startAndInit;

    public ServiceScripts(ComposeService service, ContainerFiles files) {
        this.service = service;
        this.files = files;
        String command = service.command().text();
        start = new StartCommand(command + read(matches(SCRIPT, command)));
        startAndInit = new StartCommand(start.text() + read(initScripts()));
    }

    /** False for a container that only runs tools. */
    public boolean startBroker() {
        return start.namesAStart()
                || (ComposeService.hasBrokerVariable(service.environment().keySet())
                        && !start.namesATool());
    }

    public boolean giveZooKeeperToATool() {
        return (startAndInit.text() + service.healthCheck()).contains("--zookeeper");
    }

    /**
     * The files of Kafka's images that they use, and that nothing mounts or writes. kq's image has
     * placeholders.
     */
    public List<String> missingFiles() {
        return matches(ONLY_IN_KAFKAS_IMAGES, startAndInit.text())
                .filter(path -> !files.exists(path) && !startAndInit.writes(path))
                .toList();
    }

    /** Each may be mounted by itself, or with the directory. */
    private Stream<String> initScripts() {
        File[] listed = files.resolve(INIT_DIRECTORY).toFile().listFiles();
        return Stream.concat(
                        files.mounts().keySet().stream(),
                        Stream.ofNullable(listed)
                                .flatMap(Stream::of)
                                .map(file -> INIT_DIRECTORY + "/" + file.getName()))
                .filter(path -> path.startsWith(INIT_DIRECTORY) && path.endsWith(".sh"))
                .sorted();
    }

    private String read(Stream<String> paths) {
        return paths.map(this::withoutComments).collect(Collectors.joining());
    }

    private String withoutComments(String path) {
        try {
            return "\n" + COMMENT.matcher(files.text(path)).replaceAll("");
        } catch (IOException notMounted) {
            // It is the image's own, or in a volume. The verdict says that scripts are not checked.
            return "";
        }
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).distinct();
    }
}
