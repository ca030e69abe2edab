package io.kq.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fails a test whose nodes have reported a bug. Every node fixture calls it when it closes. */
public final class NoBugs {

    private static final int EXCERPT_LENGTH = 6000;

    private NoBugs() {}

    /** For nodes in the test's JVM. */
    public static void since(Bugs.Watch start) {
        start.latest()
                .ifPresent(bug -> {
                    throw new AssertionError(Bugs.MARKER + " " + bug.what(), bug.cause());
                });
    }

    /** For a node process. Reads the rotated files too. */
    public static void loggedIn(Path logDirectory) {
        if (!Files.isDirectory(logDirectory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(logDirectory, "kq*.log")) {
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    check(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(Path file) throws IOException {
        // A killed node may have written half of a character, which readString rejects.
        String log = new String(Files.readAllBytes(file), UTF_8);
        int at = log.indexOf(Bugs.MARKER);
        if (at >= 0) {
            throw new AssertionError(
                    file + ": " + log.substring(at, Math.min(log.length(), at + EXCERPT_LENGTH)));
        }
    }
}
