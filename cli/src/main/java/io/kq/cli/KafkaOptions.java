package io.kq.cli;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Dialect;
import io.kq.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of a Kafka tool that the kq command behind it lacks. Each is rewritten, dropped or
 * refused.
 */
final class KafkaOptions {

    private static final String CONFIG = "--command-config";
    private static final String SERVER = "--bootstrap-server";
    private static final String CONTROLLER = "--bootstrap-controller";
    private static final String WITHOUT_ZOOKEEPER = "use --bootstrap-server: kq has no ZooKeeper";

    private sealed interface Rule {}

    /** The last word takes the option's value, if it has one. */
    private record Rewritten(List<String> words) implements Rule {}

    /** It changes no result in kq. */
    private record Dropped(boolean hasValue) implements Rule {}

    private record Refused(String advice) implements Rule {}

    /** These reject a word that belongs to no option. Kafka's other tools ignore it. */
    private static final Set<String> STRICT_TOOLS =
            Set.of(
                    "kafka-cluster",
                    "kafka-metadata-quorum",
                    "kafka-producer-perf-test",
                    "kafka-transactions");

    private final String tool;
    private final List<String> typed;
    private final Map<String, Rule> rules = new HashMap<>();

    /** For a tool, the name of the command that it has selected, and the command's arguments. */
    KafkaOptions(Dialect dialect, String command, List<String> arguments) {
        tool = dialect.tool();
        typed = named(arguments);
        addClientRules();
        addAdminRules();
        ToolNames.implied(ToolNames.plain(tool)).forEach(option -> rewrite(option, option));
        if (command.equals("cluster list-endpoints") || command.equals("cluster api-versions")) {
            refuse("kq cluster quorum", CONTROLLER, "-C");
        }
    }

    private void addClientRules() {
        switch (tool) {
            case "kafka-console-producer" -> {
                rewrite(CONFIG, "--producer.config");
                rewrite(SERVER, "--broker-list");
            }
            case "kafka-console-consumer", "kafka-console-share-consumer" -> {
                rewrite(CONFIG, "--consumer.config", "--consumer-config");
                rewrite("--include", "--whitelist");
                refuse(
                        ToolNames.USE_KAFKAS,
                        "--enable-systest-events",
                        "--reject-message-on-error");
            }
            case "kafka-producer-perf-test" -> {
                rewrite(CONFIG, "--producer.config");
                refuse(
                        ToolNames.USE_KAFKAS,
                        "--payload-file",
                        "--payload-delimiter",
                        "--payload-monotonic",
                        "--print-metrics",
                        "--transactional-id",
                        "--transaction-duration-ms",
                        "--warmup-records",
                        "--reporting-interval",
                        "--record-key-range",
                        "--key-distribution",
                        "--random-seed");
            }
            case "kafka-consumer-perf-test" -> {
                rewrite(CONFIG, "--consumer.config");
                rewrite(SERVER, "--broker-list");
                dropWithValue("--socket-buffer-size", "--threads", "--num-fetch-threads");
                refuse(
                        ToolNames.USE_KAFKAS,
                        "--date-format",
                        "--include",
                        "--print-metrics",
                        "--reporting-interval",
                        "--show-detailed-stats");
            }
            case "kafka-e2e-latency" ->
                    refuse(
                            ToolNames.USE_KAFKAS,
                            "--num-headers",
                            "--record-key-size",
                            "--record-header-key-size",
                            "--record-header-size");
            default -> {}
        }
    }

    private void addAdminRules() {
        switch (tool) {
            case "kafka-topics" -> {
                dropWithValue("--partition-size-limit-per-response", "--delete-config");
                refuse("place the replicas with --replica-assignment", "--disable-rack-aware");
            }
            case "kafka-get-offsets" -> {
                rewrite(SERVER, "--broker-list");
                dropWithValue("--offsets", "--max-wait-ms");
            }
            case "kafka-consumer-groups", "kafka-share-groups" -> addGroupRules();
            case "kafka-streams-groups" -> addStreamsGroupRules();
            case "kafka-groups" -> {
                rewrite("--protocol=consumer,", "--consumer");
                rewrite("--group-type=streams", "--streams");
            }
            case "kafka-configs" -> {
                rewrite(SERVER, CONTROLLER);
                rewrite("--entity-type=groups --entity-name", "--group");
                rewrite("--entity-type=brokers --entity-default", "--broker-defaults");
                refuse("change the broker setting logging.level", "--broker-logger");

                refuse("collect metrics from the clients themselves", "--client-metrics");
                refuse(WITHOUT_ZOOKEEPER, "--zk-tls-config-file");
                drop("--force");
            }
            case "kafka-acls" -> {
                rewrite(SERVER, CONTROLLER);
                refuse(
                        WITHOUT_ZOOKEEPER,
                        "--authorizer",
                        "--authorizer-properties",
                        "--zk-tls-config-file");
            }
            case "kafka-metadata-quorum" -> rewrite(SERVER, CONTROLLER);
            case "kafka-cluster" -> {
                rewrite(SERVER, CONTROLLER, "-C");
                rewrite(CONFIG, "--config", "-c");
                rewrite("--id", "-i");
            }
            case "kafka-leader-election" -> rewrite(CONFIG, "--admin.config");
            case "kafka-reassign-partitions" -> {
                rewrite(SERVER, CONTROLLER);
                dropWithValue("--timeout");
                drop("--preserve-throttles");
                refuse(
                        "omit it: each node chooses its own directories",
                        "--replica-alter-log-dirs-throttle");
                refuse(
                        ToolNames.USE_KAFKAS,
                        "--disable-rack-aware",
                        "--disallow-replication-factor-change");
            }
            case "kafka-transactions" -> {
                refuse("omit it: the partition's leader answers", "--broker-id");
                refuse(
                        "name the transaction with --start-offset",
                        "--producer-id",
                        "--producer-epoch",
                        "--coordinator-epoch");
            }
            default -> {}
        }
    }

    /**
     * Kafka's tools ignore options that belong to another action. They also delete despite {@code
     * --dry-run}, which kq rejects.
     */
    private void addGroupRules() {
        rewrite("--request-timeout", "--timeout");
        rewrite("--group-type", "--type");
        refuse(ToolNames.USE_KAFKAS, "--validate-regex");
        if (has("--list")) {
            drop("--all-groups", "--all-topics");
        } else if (has("--describe")) {
            drop("--all-topics");
        } else if (has("--delete") || has("--delete-offsets")) {
            drop("--execute");
        }
    }

    private void addStreamsGroupRules() {
        addGroupRules();
        refuse("kq groups describe GROUP -o json (lists the topology's topics)", "--topology");
        rewrite("--topic", "--input-topic");
        rewrite("--all-topics", "--all-input-topics");
    }

    private boolean has(String option) {
        return typed.contains(option) || typed.contains(option.substring(1));
    }

    private void rewrite(String replacement, String... options) {
        for (String option : options) {
            rules.put(option, new Rewritten(List.of(replacement.split(" ", -1))));
        }
    }

    private void drop(String... options) {
        for (String option : options) {
            rules.put(option, new Dropped(false));
        }
    }

    private void dropWithValue(String... options) {
        for (String option : options) {
            rules.put(option, new Dropped(true));
        }
    }

    private void refuse(String advice, String... options) {
        for (String option : options) {
            rules.put(option, new Refused(advice));
        }
    }

    /**
     * A line in the command's own options.
     *
     * @param options the arguments without the words
     * @param words those that belong to no option
     * @param hasOwnOption it has an option that only kq's command takes
     */
    record Translation(
            List<String> arguments,
            List<String> options,
            List<String> words,
            boolean hasOwnOption) {}

    boolean ignoresWords() {
        return !STRICT_TOOLS.contains(tool);
    }

    /**
     * Translates the arguments. Values stay as they are, even if they look like options.
     *
     * @throws CommandFailure an option is refused
     */
    Translation translate(CommandSpec command) {
        List<String> arguments = new ArrayList<>();
        List<String> options = new ArrayList<>();
        List<String> words = new ArrayList<>();
        Set<OptionSpec> flags = new HashSet<>();
        List<String> kafkas = KafkaOptionNames.of(tool);
        boolean hasOwnOption = false;
        boolean valueMayFollow = false;
        for (Iterator<String> rest = typed.iterator(); rest.hasNext(); ) {
            String token = rest.next();
            if (!token.startsWith("-") && !valueMayFollow) {
                // An empty word is a script's unset variable.
                if (!token.isEmpty()) {
                    arguments.add(token);
                    words.add(token);
                }
                continue;
            }
            List<String> translated = new ArrayList<>(applyRule(token, rest));
            if (translated.isEmpty()) {
                continue;
            }
            String last = translated.get(translated.size() - 1);
            OptionSpec option = lookUp(command.optionsMap(), last);
            if (token.startsWith("-")) {
                String name = token.split("=", 2)[0];
                hasOwnOption |=
                        lookUp(rules, name) == null
                                && lookUp(command.optionsMap(), name) != null
                                && !kafkas.contains(name.replaceFirst("^--?", ""));
                OptionSpec named = lookUp(command.optionsMap(), last.split("=", 2)[0]);
                valueMayFollow = named == null || named.arity().max() > named.arity().min();
            }
            if (token.equals("--")) {
                rest.forEachRemaining(translated::add);
            } else if (option != null && option.arity().min() > 0 && rest.hasNext()) {
                translated.add(rest.next());
            } else if (option != null && isFlag(option) && !flags.add(option)) {
                continue;
            }
            arguments.addAll(translated);
            options.addAll(translated);
        }
        return new Translation(arguments, options, words, hasOwnOption);
    }

    private static boolean isFlag(OptionSpec option) {
        return option.arity().max() == 0 && !option.isMultiValue();
    }

    /** What takes the token's place. The value of a dropped option is taken from {@code rest}. */
    private List<String> applyRule(String token, Iterator<String> rest) {
        String name = token.split("=", 2)[0];
        String attached = token.substring(name.length());
        return switch (lookUp(rules, name)) {
            case Refused refused ->
                    throw CommandFailure.of(
                                    ErrorCode.UNSUPPORTED,
                                    "kq's " + tool + " does not support " + name + ".")
                            .next(refused.advice());
            case Dropped dropped -> {
                if (dropped.hasValue() && attached.isEmpty() && rest.hasNext()) {
                    rest.next();
                }
                yield List.of();
            }
            case Rewritten rewritten -> {
                List<String> words = new ArrayList<>(rewritten.words());
                words.add(words.removeLast() + attached);
                yield List.copyOf(words);
            }
            case null, default -> List.of(token);
        };
    }

    /** {@code kafka-e2e-latency} also has a deprecated form without option names. */
    private List<String> named(List<String> arguments) {
        List<String> names =
                List.of(
                        SERVER,
                        "--topic",
                        "--num-records",
                        "--producer-acks",
                        "--record-size",
                        CONFIG);
        if (!tool.equals("kafka-e2e-latency")
                || arguments.size() > names.size()
                || arguments.stream().anyMatch(word -> word.startsWith("-"))) {
            return arguments;
        }
        return IntStream.range(0, arguments.size())
                .mapToObj(i -> names.get(i) + "=" + arguments.get(i))
                .toList();
    }

    /** A long option may have one dash. */
    private static <T> @Nullable T lookUp(Map<String, T> options, String word) {
        return options.containsKey(word) || !word.startsWith("-")
                ? options.get(word)
                : options.get("-" + word);
    }
}
