package io.kq.broker;

import io.kq.broker.compose.ComposeFile;
import io.kq.broker.compose.ComposeService;
import io.kq.broker.compose.ServiceFiles;
import io.kq.broker.compose.ServiceScripts;
import io.kq.broker.compose.StartCommand;
import io.kq.broker.config.ContainerFiles;
import io.kq.broker.config.ContainerSettings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.VariablesFile;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * {@code check-config} for an env file or a Compose file: whether the containers would start with
 * kq's image. Blocking.
 */
final class ContainerCheck {

    private static final String DEVELOPMENT =
            "would start as a development node, which is not secured";

    private static final String JAAS_WITH_A_USER =
            "KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required"
                    + " user_unknown=\"unknown\"; };";

    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> serviceByZooKeeper = new HashMap<>();
    private final List<String> refused = new ArrayList<>();
    private final List<String> undecided = new ArrayList<>();

    ContainerCheck(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /**
     * Prints each verdict as a comment, and then the node's settings.
     *
     * @param shell the variables to which the file may refer
     * @throws StartRefusedException unless all would start
     */
    void run(TextFile file, Map<String, String> shell) {
        try {
            List<Property> variables = VariablesFile.parse(file, shell);
            if (variables.isEmpty()) {
                checkServices(file, shell);
            } else {
                checkVariables(file.name(), variables);
            }
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "CONFIG_UNREADABLE",
                    e instanceof InputException bad ? bad.message() : FileProblem.of(e),
                    "correct the file, or check the output of docker compose config");
        }
    }

    private void checkVariables(String name, List<Property> variables) {
        note(
                "an env file names no mounts, so the files that it refers to must exist here, and"
                        + " data.dirs may differ");
        ContainerFiles files = ContainerFiles.planned(Path.of("/"), Map.of());
        print(name, PlannedNode.of(variables, StartCommand.NONE, files, this::note), "");
    }

    private void checkServices(TextFile file, Map<String, String> shell) throws IOException {
        List<ComposeService> services = new ComposeFile(file, shell, this::note).kafkaServices();
        boolean hasBroker = false;
        for (ComposeService service : services) {
            hasBroker |= check(service);
        }
        if (!hasBroker) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    file.name() + " has no service that starts a Kafka broker",
                    "give the Compose file or the env file of the broker");
        }
        if (!refused.isEmpty()) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    String.join(", ", refused) + " would not start",
                    "correct the errors above");
        }
        if (!undecided.isEmpty()) {
            throw StartRefusedException.failed(
                    "NOT_CHECKED",
                    "cannot tell whether " + String.join(", ", undecided) + " would start",
                    "start the container to find out");
        }
    }

    /** Returns whether the service starts a broker. */
    private boolean check(ComposeService service) throws IOException {
        String name = service.name();
        try (ServiceFiles mounted = new ServiceFiles()) {
            ContainerFiles files = mounted.mount(expectedMounts(service));
            ServiceScripts scripts = new ServiceScripts(service, files);
            if (scripts.giveZooKeeperToATool()) {
                warn(name, "a tool with --zookeeper will fail; use --bootstrap-server");
            }
            List<String> missing = scripts.missingFiles();
            missing.forEach(path ->
                    warn(
                            name,
                            "a script uses "
                                    + path
                                    + ", which is only a placeholder in kq's image"));
            if (!scripts.startBroker()) {
                out.println("# " + name + ": seems to start no broker; its command is not checked");
                return false;
            }
            checkBroker(service, missing, mounted, files);
            return true;
        }
    }

    private void checkBroker(
            ComposeService service,
            List<String> missing,
            ServiceFiles mounted,
            ContainerFiles files) {
        String name = service.name();
        boolean hasScript = service.command().isScript() || service.mountsScripts();
        try {
            Optional<PlannedNode> node =
                    PlannedNode.of(
                            ContainerSettings.variables(service.environment()),
                            service.command(),
                            files,
                            text -> note(name + ": " + mounted.withContainerPaths(text)));
            node.flatMap(PlannedNode::zooKeeperBroker).ifPresent(broker -> claim(name, broker));
            if (missing.isEmpty()) {
                print(name, node, hasScript ? "; its scripts are not checked" : "");
            } else {
                undecided.add(name);
                print(name, node, " only if its scripts do without " + String.join(", ", missing));
            }
        } catch (StartRefusedException e) {
            String errors = mounted.withContainerPaths(e.forPeople());
            if (hasScript || service.mounts().volumes().stream().anyMatch(errors::contains)) {
                undecided.add(name);
                out.println(
                        "# "
                                + name
                                + ": would start only if its scripts or volumes resolve these"
                                + " errors");
            } else {
                refused.add(name);
                out.println("# " + name + ": would not start");
            }
            err.println(
                    errors.replaceAll(
                            "(?m)^error: ", Matcher.quoteReplacement("error: " + name + ": ")));
        }
    }

    /** Scripts are taken to succeed, so a JAAS file that one writes has a user. */
    private ComposeService.Mounts expectedMounts(ComposeService service) {
        Optional<String> jaas = service.writtenJaasFile();
        jaas.ifPresent(
                path -> note(service.name() + ": its script must write a PLAIN user to " + path));
        return jaas.map(path -> service.mounts().with(path, JAAS_WITH_A_USER))
                .orElse(service.mounts());
    }

    /** The containers would learn this from ZooKeeper. */
    private void claim(String service, ZooKeeperBroker broker) {
        String first = serviceByZooKeeper.putIfAbsent(broker.connect().value().strip(), service);
        if (first != null) {
            throw StartRefusedException.config(
                    "UNRESOLVED_CONFIG",
                    broker.connect()
                            + ": "
                            + first
                            + " has the same ZooKeeper, and only one of them can start",
                    "give each an id and KQ_CONF_METADATA_PEERS (docs/deploy/containers.md)");
        }
    }

    private void print(String name, Optional<PlannedNode> node, String caveat) {
        out.println("# " + name + ": " + (node.isPresent() ? "would start" : DEVELOPMENT) + caveat);
        node.ifPresent(one -> one.lines().forEach(out::println));
        if (node.flatMap(PlannedNode::zooKeeperBroker).isPresent()) {
            note(name + ": the container asks ZooKeeper, and stops if it has another broker");
        }
    }

    private void warn(String service, String text) {
        err.println("warning: " + service + ": " + text);
    }

    private void note(String text) {
        err.println("note: " + text);
    }
}
