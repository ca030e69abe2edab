package io.kq.broker;

import io.kq.broker.config.StartRefusedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@link BrokerMain} was called with.
 *
 * @param backup the file that is to be made or used; only in those modes, and empty for a restore
 *     from the object store
 * @param execute not only say what would be done
 * @param allowLoss restore although objects are missing or damaged
 */
record Arguments(
        Mode mode,
        Optional<Path> config,
        List<String> overrides,
        Optional<Path> backup,
        boolean execute,
        boolean allowLoss) {

    static final String USAGE =
            """
            usage: BrokerMain [--config FILE] [--override KEY=VALUE]...

              --config FILE          read settings from a file of key=value lines
              --override KEY=VALUE   override the file and the environment
              --check-config         validate the settings and exit
              --show-config          print all settings and their sources
              --backup FILE          back up this stopped voter's metadata
              --restore FILE         restore this stopped node from a cluster backup;
                                     a dry run unless --execute is given
              --restore --from-bucket
                                     the same from remote.storage.url alone
              --allow-loss           restore although objects are missing or damaged
              --version              print the version
              --help                 print this help
            """;

    Arguments {
        overrides = List.copyOf(overrides);
    }

    /** What is to be done. */
    enum Mode {
        START,
        CHECK_CONFIG,
        SHOW_CONFIG,
        BACKUP,
        RESTORE,
        VERSION,
        HELP
    }

    /**
     * Also accepts the words that the user typed, {@code server VERB ...} or {@code
     * kafka-server-start ...}: a batch file cannot rearrange arguments without corrupting them.
     */
    static Arguments parse(String[] typed) {
        List<String> words = List.of(typed);
        if (!words.isEmpty() && words.get(0).startsWith("kafka-server-start")) {
            return parseOptions(optionsOf("start", words.subList(1, words.size())));
        }
        if (words.size() >= 2 && words.get(0).equals("server")) {
            return parseOptions(optionsOf(words.get(1), words.subList(2, words.size())));
        }
        return parseOptions(typed);
    }

    private static String[] optionsOf(String verb, List<String> rest) {
        List<String> options = new ArrayList<>();
        if (!verb.equals("start")) {
            options.add("--" + verb);
        }
        boolean takesBackup = verb.equals("backup") || verb.equals("restore");
        if (!takesBackup && !rest.isEmpty() && !rest.get(0).startsWith("-")) {
            options.add("--config");
        }
        options.addAll(rest);
        return options.toArray(String[]::new);
    }

    private static Arguments parseOptions(String[] arguments) {
        Mode mode = Mode.START;
        Optional<Path> config = Optional.empty();
        List<String> overrides = new ArrayList<>();
        Optional<Path> backup = Optional.empty();
        boolean execute = false;
        boolean fromBucket = false;
        boolean allowLoss = false;
        for (int i = 0; i < arguments.length; i++) {
            switch (arguments[i]) {
                case "--config" -> config = Optional.of(Path.of(value(arguments, ++i)));
                case "--override" -> overrides.add(value(arguments, ++i));
                case "--check-config" -> mode = Mode.CHECK_CONFIG;
                case "--show-config" -> mode = Mode.SHOW_CONFIG;
                case "--backup" -> {
                    mode = Mode.BACKUP;
                    backup = Optional.of(Path.of(value(arguments, ++i)));
                }
                case "--restore" -> {
                    mode = Mode.RESTORE;
                    if (i + 1 < arguments.length && !arguments[i + 1].startsWith("--")) {
                        backup = Optional.of(Path.of(arguments[++i]));
                    }
                }
                case "--from-bucket" -> fromBucket = true;
                case "--allow-loss" -> allowLoss = true;
                case "--execute" -> execute = true;
                case "--version" -> mode = Mode.VERSION;
                case "--help", "-h" -> mode = Mode.HELP;
                default ->
                        throw StartRefusedException.config(
                                "INVALID_ARGUMENT",
                                "unknown argument '" + arguments[i] + "'",
                                "see --help; settings are given as --override KEY=VALUE");
            }
        }
        if (mode == Mode.RESTORE && backup.isPresent() == fromBucket) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "restore needs either a backup file or --from-bucket",
                    "see kq server restore --help");
        }
        if (mode != Mode.RESTORE && mode != Mode.HELP && (fromBucket || allowLoss)) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--from-bucket and --allow-loss are options of restore",
                    "see kq server restore --help");
        }
        return new Arguments(mode, config, overrides, backup, execute, allowLoss);
    }

    private static String value(String[] arguments, int i) {
        if (i >= arguments.length) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT", arguments[i - 1] + " needs a value", "see --help");
        }
        return arguments[i];
    }
}
