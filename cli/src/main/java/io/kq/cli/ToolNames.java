package io.kq.cli;

import static java.util.Map.entry;

import io.kq.cli.cluster.KafkaApiVersionsCommand;
import io.kq.cli.cluster.KafkaEndpointsCommand;
import io.kq.cli.cluster.KafkaQuorumCommand;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Dialect;
import io.kq.cli.topics.KafkaLogDirsCommand;
import io.kq.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What people who know Kafka call the commands: the names of its tools, with and without {@code
 * kafka-}, {@code .sh} and {@code .bat}. Says of the tools that kq does not have why not.
 */
final class ToolNames {

    /** The release whose tools kq follows. Scripts compare it to choose their options. */
    static final String KAFKA_VERSION = "4.4.0";

    static final String USE_KAFKAS = "run it from a Kafka installation, with kq's address";

    private static final Map<String, String> COMMANDS =
            Map.ofEntries(
                    entry("topic", "topics"),
                    entry("group", "groups"),
                    entry("acl", "acls"),
                    entry("user", "users"),
                    entry("profiles", "profile"),
                    entry("console-producer", "produce"),
                    entry("console-consumer", "consume"),
                    entry("consumer-groups", "groups"),
                    entry("share-groups", "groups"),
                    entry("streams-groups", "groups"),
                    entry("console-share-consumer", "consume"),
                    entry("get-offsets", "offsets"),
                    entry("delete-records", "records"),
                    entry("leader-election", "leaders"),
                    entry("reassign-partitions", "reassign"),
                    entry("broker-api-versions", "cluster ping"),
                    entry("cluster cluster-id", "cluster id"),
                    entry("cluster unregister", "node unregister"),
                    entry("transactions describe-producers", "describe-producers"),
                    entry("producer-perf-test", "perf produce"),
                    entry("consumer-perf-test", "perf consume"),
                    entry("e2e-latency", "perf e2e"),
                    entry("server-start", "server start"));

    /** Parts of kq that are designed and not built yet, by kq's name and by Kafka's. */
    private static final Map<String, String> LATER =
            Map.ofEntries(
                    entry("certs", "kq certs"),
                    entry("config", "kq config"),
                    entry("client-metrics", "kafka-client-metrics"));

    /** Programs of a Kafka installation that kq has no counterpart of. */
    private static final Set<String> KAFKA_PROGRAMS =
            Set.of(
                    "streams-application-reset",
                    "verifiable-producer",
                    "verifiable-consumer",
                    "verifiable-share-consumer",
                    "share-consumer-perf-test",
                    "replica-verification",
                    "run-class",
                    "connect-standalone",
                    "connect-distributed",
                    "connect-plugin-path",
                    "connect-mirror-maker",
                    "trogdor");

    /**
     * The main classes that scripts give {@code kafka-run-class}. Their packages vary by release.
     */
    private static final Map<String, String> TOOLS_BY_CLASS =
            Map.ofEntries(
                    entry("AclCommand", "kafka-acls"),
                    entry("BrokerApiVersionsCommand", "kafka-broker-api-versions"),
                    entry("ConfigCommand", "kafka-configs"),
                    entry("ConsoleConsumer", "kafka-console-consumer"),
                    entry("ConsoleProducer", "kafka-console-producer"),
                    entry("ConsumerGroupCommand", "kafka-consumer-groups"),
                    entry("ConsumerPerformance", "kafka-consumer-perf-test"),
                    entry("DumpLogSegments", "kafka-dump-log"),
                    entry("EndToEndLatency", "kafka-e2e-latency"),
                    entry("GetOffsetShell", "kafka-get-offsets"),
                    entry("JmxTool", "kafka-jmx"),
                    entry("ProducerPerformance", "kafka-producer-perf-test"),
                    entry("TopicCommand", "kafka-topics"));

    /** Kafka's tools whose counterpart has other options and output. */
    private static final Map<String, String> COUNTERPARTS =
            Map.of(
                    "log-dirs",
                    "kq replicas",
                    "metadata-quorum",
                    "kq cluster quorum",
                    "metadata-quorum add-controller",
                    "kq cluster add-voter ID",
                    "metadata-quorum remove-controller",
                    "kq cluster remove-voter ID",
                    "cluster unregister-controller",
                    "kq node unregister ID",
                    "transactions forceTerminateTransaction",
                    "kq transactions abort --transactional-id ID",
                    "metadata-shell",
                    "kq cluster backup (writes the metadata as text)",
                    "delegation-tokens",
                    "kq users create (SCRAM users), or log in with OAuth tokens",
                    "jmx",
                    "read /metrics on the node's admin port",
                    "server-stop",
                    "send SIGTERM to the node's process");

    private ToolNames() {}

    /** {@code bin/kafka-topics.sh} becomes {@code topics}. */
    static String plain(String typed) {
        String name = program(typed);
        return name.startsWith("kafka-") ? name.substring("kafka-".length()) : name;
    }

    /** Only the whole name selects Kafka's conventions: {@code kq consumer-groups} keeps kq's. */
    static Dialect dialect(String typed) {
        String name = program(typed);
        return name.startsWith("kafka-") ? new Dialect(name) : Dialect.KQ;
    }

    /** {@code kafka-run-class kafka.tools.GetOffsetShell} becomes {@code kafka-get-offsets}. */
    static List<String> withoutRunClass(List<String> typed) {
        if (typed.size() < 2
                || !program(typed.get(0)).equals("kafka-run-class")
                || !typed.get(1).matches("(org\\.apache\\.)?kafka\\..*")) {
            return typed;
        }
        String tool = TOOLS_BY_CLASS.get(typed.get(1).replaceFirst(".*\\.", ""));
        return tool == null
                ? typed
                : Stream.concat(Stream.of(tool), typed.stream().skip(2)).toList();
    }

    /** The commands that exist only under a Kafka name. */
    static Optional<CommandTable.Entry> kafkaOnly(String name) {
        return switch (name) {
            case "metadata-quorum describe" ->
                    Optional.of(new CommandTable.Entry(name, "", "", KafkaQuorumCommand::new));
            case "cluster list-endpoints" ->
                    Optional.of(new CommandTable.Entry(name, "", "", KafkaEndpointsCommand::new));
            case "broker-api-versions", "cluster api-versions" ->
                    Optional.of(new CommandTable.Entry(name, "", "", KafkaApiVersionsCommand::new));
            case "log-dirs" ->
                    Optional.of(new CommandTable.Entry(name, "", "", KafkaLogDirsCommand::new));
            default -> Optional.empty();
        };
    }

    private static String program(String typed) {
        String name =
                typed.substring(Math.max(typed.lastIndexOf('/'), typed.lastIndexOf('\\')) + 1);
        for (String suffix : new String[] {".sh", ".bat"}) {
            if (name.endsWith(suffix)) {
                name = name.substring(0, name.length() - suffix.length());
            }
        }
        return name;
    }

    /** kq's own name of a command that is known by another one. */
    static String command(String plain) {
        return COMMANDS.getOrDefault(plain, plain);
    }

    /** What another name of a command says already: {@code kafka-delete-records} deletes. */
    static List<String> implied(String plain) {
        return switch (plain) {
            case "delete-records" -> List.of("--delete");
            case "leader-election" -> List.of("--elect");
            case "streams-groups" -> List.of("--streams");
            case "share-groups", "console-share-consumer" -> List.of("--share");
            default -> List.of();
        };
    }

    /** Why there is no such command, if that is known. */
    static Optional<CommandFailure> refusal(String plain) {
        if (plain.startsWith("zookeeper")) {
            return Optional.of(
                    CommandFailure.usage("kq has no ZooKeeper; there is nothing to start")
                            .next("kq dev (starts a self-contained node)"));
        }
        if (plain.equals("storage")) {
            return Optional.of(
                    CommandFailure.usage(
                                    "kq needs no format step; a node initializes its own directory")
                            .next("kq dev, or kq server start --config kq.properties"));
        }
        if (plain.equals("dump-log")) {
            return Optional.of(
                    CommandFailure.usage("kq reads its log files with another command")
                            .next(
                                    "give kq inspect the data directory, with --topic and"
                                            + " --records"));
        }
        if (plain.equals("transactions find-hanging")) {
            return Optional.of(
                    CommandFailure.usage("kq has another command in place of find-hanging")
                            .next("kq doctor"));
        }
        if (plain.equals("features")) {
            return Optional.of(
                    CommandFailure.usage("kq has only one versioned feature: the metadata version")
                            .next(
                                    "kq cluster upgrade --dry-run (shows the version each node"
                                            + " supports)"));
        }
        if (KAFKA_PROGRAMS.contains(plain) || COUNTERPARTS.containsKey(plain)) {
            return Optional.of(
                    CommandFailure.of(
                                    ErrorCode.UNSUPPORTED,
                                    "kq does not include Kafka's " + plain + ".")
                            .next(COUNTERPARTS.getOrDefault(plain, USE_KAFKAS)));
        }
        return Optional.ofNullable(LATER.get(plain))
                .map(name ->
                        CommandFailure.of(
                                        ErrorCode.UNSUPPORTED,
                                        name + " is not supported in this version.")
                                .next("kq --help (lists the supported commands)"));
    }
}
