package io.kq.cli.users;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.UserFiles;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.text.TextFile;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A new password. No option takes it directly, because other users can read a command line. */
final class PasswordOptions {

    private static final int INPUT_BYTES_MAX = 4096;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "A file with the password. Default: a prompt, or standard input.")
    @Nullable Path file;

    @Option(
            names = "--mechanism",
            paramLabel = "M",
            description = "Only SCRAM-SHA-256, or only SCRAM-SHA-512.")
    @Nullable String mechanism;

    @Option(
            names = "--iterations",
            paramLabel = "N",
            description = "Hash iterations, 4096 to 16384. Default: 4096.")
    int iterations = ScramCredential.ITERATIONS_MIN;

    /** The mechanism that was named, or else {@code otherwise}. */
    List<ScramMechanism> mechanisms(List<ScramMechanism> otherwise) {
        String name = mechanism;
        if (name == null) {
            return otherwise;
        }
        return List.of(
                ScramMechanism.named(name.toUpperCase(Locale.ROOT))
                        .orElseThrow(() ->
                                CommandFailure.usage(
                                        "--mechanism: '"
                                                + name
                                                + "' is not SCRAM-SHA-256 or"
                                                + " SCRAM-SHA-512")));
    }

    /** Reads the password, and hashes it for each mechanism. */
    List<ScramCredential> credentials(Session session, List<ScramMechanism> mechanisms) {
        String password = read(session);
        try {
            return mechanisms.stream()
                    .map(one -> ScramCredential.ofPassword(one, password, iterations))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    private String read(Session session) {
        try {
            if (file != null) {
                return TextFile.read(file, INPUT_BYTES_MAX).onlyLine("the password");
            }
            return session.terminal().tty().in() ? prompt(session) : readInput(session);
        } catch (IOException e) {
            throw UserFiles.unreadable(file == null ? Path.of("standard input") : file, e);
        }
    }

    private static String readInput(Session session) throws IOException {
        byte[] input = session.terminal().in().readNBytes(INPUT_BYTES_MAX + 1);
        if (input.length == 0 || input.length > INPUT_BYTES_MAX) {
            throw CommandFailure.usage(
                            "standard input must hold a password of 1 to "
                                    + INPUT_BYTES_MAX
                                    + " bytes")
                    .next("pipe the password in, or name a file with --password-file");
        }
        return TextFile.of("standard input", input).onlyLine("the password");
    }

    @SuppressWarnings("SystemConsoleNull") // Before Java 22 it is null if the output is redirected.
    private static String prompt(Session session) {
        Console console = session.canAsk() ? System.console() : null;
        if (console == null) {
            throw CommandFailure.usage("cannot prompt for the password here")
                    .next("pipe the password in, or name a file with --password-file");
        }
        char[] password = console.readPassword("Password: ");
        if (password == null || !Arrays.equals(password, console.readPassword("Repeat it: "))) {
            throw CommandFailure.usage("the passwords do not match").next("run the command again");
        }
        return new String(password);
    }
}
