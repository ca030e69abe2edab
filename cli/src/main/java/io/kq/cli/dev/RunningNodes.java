package io.kq.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Finds the nodes of a {@code kq dev} cluster that are still running, for other commands' hints.
 */
public final class RunningNodes {

    /** Where {@code kq dev} keeps its cluster unless it is told otherwise. */
    public static final Path DEFAULT_DIRECTORY = Path.of("kq-data");

    private static final Pattern CLIENT_KEY = Pattern.compile("node\\.\\d+\\.listeners");

    /** A hint is pasted into a shell. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+:\\d+");

    /** The start time of a process is not exact. */
    private static final Duration START_MARGIN = Duration.ofSeconds(5);

    private RunningNodes() {}

    /** Their client addresses; empty if the directory has no readable cluster. */
    public static List<String> clientAddresses(Path directory) {
        Path mark = directory.resolve(DevDirectory.MARK);
        Properties facts = new Properties();
        try (Reader reader = Files.newBufferedReader(mark, UTF_8)) {
            facts.load(reader);
            Instant written = Files.getLastModifiedTime(mark).toInstant();
            return facts.stringPropertyNames().stream()
                    .filter(CLIENT_KEY.asMatchPredicate())
                    .filter(key ->
                            isRunning(
                                    facts.getProperty(key.replace("listeners", "pid"), ""),
                                    written))
                    .map(key -> facts.getProperty(key, ""))
                    .filter(ADDRESS.asMatchPredicate())
                    .sorted()
                    .toList();
        } catch (IOException | IllegalArgumentException unreadable) {
            return List.of();
        }
    }

    /** A process that started after the file was written has only reused the id. */
    private static boolean isRunning(String pid, Instant written) {
        Optional<Instant> started =
                ProcessHandle.of(Long.parseLong(pid))
                        .flatMap(process -> process.info().startInstant());
        return started.isPresent() && started.get().isBefore(written.plus(START_MARGIN));
    }
}
