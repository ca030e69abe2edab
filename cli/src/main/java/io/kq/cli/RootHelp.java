package io.kq.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The help of {@code kq} itself and of its two-word commands. */
final class RootHelp {

    /** Summaries of the commands that share a first word. */
    private static final Map<String, String> FAMILIES =
            Map.ofEntries(
                    Map.entry("transactions", "List, describe and abort transactions"),
                    Map.entry("perf", "Measure throughput and latency"),
                    Map.entry("users", "Manage users, passwords and user groups"),
                    Map.entry("schemas", "Register, check, list and import schemas"),
                    Map.entry("mirror", "Copy a Kafka or kq cluster, and switch to the copy"),
                    Map.entry("cluster", "Health, voters, balancing, upgrades, metadata backups"),
                    Map.entry("node", "Check, drain and remove nodes"),
                    Map.entry("kubernetes", "Restart pods safely, and check changes"),
                    Map.entry("server", "Run a node, check its settings, restore a cluster"),
                    Map.entry("certs", "Create test certificates for TLS"),
                    Map.entry("profile", "Save and select cluster addresses and credentials"));

    private RootHelp() {}

    /** One line for each command or family of commands, by heading. */
    static String text() {
        StringBuilder text =
                new StringBuilder(
                        """
                        kq: a distributed, replicated, partitioned log with one process to run.

                        Usage: kq [GLOBAL OPTIONS] COMMAND [OPTIONS]
                        """);
        Set<String> listedFamilies = new HashSet<>();
        String group = "";
        for (CommandTable.Entry entry : CommandTable.entries()) {
            if (!entry.group().equals(group)) {
                group = entry.group();
                text.append('\n').append(group).append(":\n");
            }
            String word = entry.name().split(" ", -1)[0];
            if (word.equals(entry.name())) {
                text.append(line(word, entry.summary()));
            } else if (listedFamilies.add(word)) {
                text.append(line(word + " ...", requireNonNull(FAMILIES.get(word), word)));
            }
        }
        return text.append(
                        """

                        Global options, before or after the command:
                          -b, --bootstrap-server HOST:PORT[,...]   -o table|wide|json|jsonl|name
                          --profile NAME   --command-config FILE   --request-timeout 10s   --no-color
                          --no-input   -q, --quiet   -v, --verbose   -h, --help   --version

                        Kafka's names work too: kq kafka-topics.sh --list

                        Examples:
                          kq topics create first_topic --partitions 3
                          echo 'hello' | kq produce first_topic
                          kq consume first_topic --from-beginning

                        Options of a command, or its subcommands (...): kq COMMAND --help
                        """)
                .toString();
    }

    /** Whether help on the first of two words was asked for: {@code kq cluster --help}. */
    static boolean isGroupHelp(List<String> typed) {
        return typed.size() == 2
                && !CommandTable.under(typed.get(0)).isEmpty()
                && (typed.get(1).equals("--help") || typed.get(1).equals("-h"));
    }

    /** The commands that share their first word. */
    static String group(List<String> typed) {
        String word = typed.get(0);
        StringBuilder text = new StringBuilder("Usage: kq " + word + " COMMAND [OPTIONS]\n\n");
        CommandTable.under(word).forEach(entry -> text.append(line(entry.name(), entry.summary())));
        String first = CommandTable.under(word).get(0).name();
        return text.append("\nExample:\n  kq ")
                .append(first)
                .append("\n\nHelp on one command: kq ")
                .append(first)
                .append(" --help\n")
                .toString();
    }

    private static String line(String name, String summary) {
        return "  " + name + " ".repeat(22 - name.length()) + summary + "\n";
    }

    /** The version of this build. */
    static String version() {
        try (InputStream in = RootHelp.class.getResourceAsStream("version.txt")) {
            return in == null ? "unknown" : new String(in.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the version", e);
        }
    }
}
