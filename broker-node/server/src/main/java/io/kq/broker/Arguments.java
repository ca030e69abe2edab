package io.kq.broker;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.restore.Flag;
import io.kq.runtime.text.Timestamps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What {@link BrokerMain} was called with.
 *
 * @param backup the file that is to be made or used; only in those modes, and empty for a restore
 *     from the object store
 * @param at the time of the restore point
 * @param onceFrom the id of the cluster that is to be restored, unless it has been
 * @param setAside the topics whose diverged logs a restore may set aside
 */
record Arguments(
        Mode mode,
        Optional<Path> config,
        List<String> overrides,
        Optional<Path> backup,
        Set<Flag> flags,
        OptionalLong at,
        Optional<String> onceFrom,
        Set<String> setAside) {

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
              --set-aside TOPICS     restore although these topics' logs have diverged
              --verify               check that remote.storage.url can be restored
              --reclaim              give remote.storage.url back to this node's cluster
              --version              print the version
              --help                 print this help
            """;

    Arguments {
        overrides = List.copyOf(overrides);
        flags = Set.copyOf(flags);
        setAside = Set.copyOf(setAside);
    }

    /** What is to be done. */
    enum Mode {
        START,
        CHECK_CONFIG,
        SHOW_CONFIG,
        BACKUP,
        RESTORE,
        VERIFY,
        RECLAIM,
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
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        OptionalLong at = OptionalLong.empty();
        Optional<String> onceFrom = Optional.empty();
        Set<String> setAside = new HashSet<>();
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
                case "--at" -> at = OptionalLong.of(time(value(arguments, ++i)));
                case "--once-from" -> onceFrom = Optional.of(value(arguments, ++i));
                case "--set-aside" ->
                        setAside.addAll(List.of(value(arguments, ++i).split(",", -1)));
                case "--verify" -> mode = Mode.VERIFY;
                case "--reclaim" -> mode = Mode.RECLAIM;
                case "--version" -> mode = Mode.VERSION;
                case "--help", "-h" -> mode = Mode.HELP;
                default -> flags.add(flag(arguments[i]));
            }
        }
        Arguments parsed =
                new Arguments(mode, config, overrides, backup, flags, at, onceFrom, setAside);
        parsed.checkCombination();
        return parsed;
    }

    private void checkCombination() {
        if (mode == Mode.RESTORE && backup.isPresent() == flags.contains(Flag.FROM_BUCKET)) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "restore needs either a backup file or --from-bucket",
                    "see kq server restore --help");
        }
        if (mode != Mode.HELP) {
            for (Flag flag : flags) {
                requireFits(flag, mode, flags);
            }
        }
        boolean readsBucket = mode == Mode.VERIFY || flags.contains(Flag.FROM_BUCKET);
        if (at.isPresent()
                && (!readsBucket
                        || flags.contains(Flag.ALL_RECORDS)
                        || flags.contains(Flag.LATEST_OFFSETS))) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--at is an option of verify and restore --from-bucket, without --all-records"
                            + " and --latest-offsets",
                    "see kq server restore --help");
        }
        if (!setAside.isEmpty() && mode != Mode.RESTORE && mode != Mode.HELP) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--set-aside is an option of restore",
                    "see kq server restore --help");
        }
        if (onceFrom.isPresent()
                && (!flags.contains(Flag.FROM_BUCKET) || flags.contains(Flag.READ_ONLY))) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--once-from is an option of restore --from-bucket, without --read-only",
                    "see kq server restore --help");
        }
    }

    private static long time(String text) {
        try {
            return Timestamps.parse(text);
        } catch (IllegalArgumentException e) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--at: " + e.getMessage(),
                    "give a time that --list-points shows");
        }
    }

    private static Flag flag(String argument) {
        for (Flag flag : Flag.values()) {
            if (flag.option().equals(argument)) {
                return flag;
            }
        }
        throw StartRefusedException.config(
                "INVALID_ARGUMENT",
                "unknown argument '" + argument + "'",
                "see --help; settings are given as --override KEY=VALUE");
    }

    private static void requireFits(Flag flag, Mode mode, Set<Flag> flags) {
        switch (flag) {
            case EXECUTE -> {}
            case FROM_BUCKET, NO_EXPIRY -> require(mode == Mode.RESTORE, flag, "restore");
            case ALLOW_LOSS, FORCE ->
                    require(
                            mode == Mode.RESTORE || mode == Mode.RECLAIM,
                            flag,
                            "restore and reclaim");
            case ALL_RECORDS ->
                    require(
                            mode == Mode.VERIFY || flags.contains(Flag.FROM_BUCKET),
                            flag,
                            "verify and restore --from-bucket");
            case READ_ONLY, LATEST_OFFSETS, LIST_POINTS ->
                    require(flags.contains(Flag.FROM_BUCKET), flag, "restore --from-bucket");
            case READ_ALL -> require(mode == Mode.VERIFY, flag, "verify");
        }
    }

    private static void require(boolean fits, Flag flag, String commands) {
        if (!fits) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    flag.option() + " is an option of " + commands,
                    "see kq server --help");
        }
    }

    private static String value(String[] arguments, int i) {
        if (i >= arguments.length) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT", arguments[i - 1] + " needs a value", "see --help");
        }
        return arguments[i];
    }
}
