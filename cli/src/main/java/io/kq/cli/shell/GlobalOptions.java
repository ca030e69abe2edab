package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of every command. Accepted before and after the command's name. */
public final class GlobalOptions {

    private static final String TIMEOUT_VARIABLE = "KQ_REQUEST_TIMEOUT";

    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "HOST:PORT[,...]",
            description =
                    "Bootstrap servers. Default: KQ_BOOTSTRAP_SERVER, then the profile, then"
                            + " 127.0.0.1:9092.")
    @Nullable String bootstrapServer;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description =
                    "Connect with this profile instead of the current one and the KQ_ variables.")
    @Nullable String profile;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Client settings, in a Kafka-style properties file.")
    @Nullable String commandConfig;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "table, wide, json, jsonl or name. Default: table.")
    @Nullable String output;

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            description = "Timeout per request, such as 10s or 500ms. Default: 10s.")
    @Nullable String requestTimeout;

    @Option(names = "--no-color", description = "Disable color, like NO_COLOR=1.")
    boolean noColor;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress warnings and notices.")
    boolean quiet;

    @Option(
            names = {"-v", "--verbose"},
            description = "Print timing and stack traces to standard error.")
    boolean verbose;

    @Option(names = "--no-input", description = "Never prompt for confirmation.")
    boolean noInput;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    /** Whether {@link #requestTimeout} is the command's default, and was not typed. */
    boolean timeoutImplied;

    /** The value of {@code --output} as it was typed. */
    public @Nullable String output() {
        return output;
    }

    public boolean verbose() {
        return verbose;
    }

    /** Words by which another command reaches the same cluster as this one. */
    public List<String> connection() {
        List<String> words = new ArrayList<>();
        if (bootstrapServer != null) {
            words.addAll(List.of("-b", bootstrapServer));
        }
        if (profile != null) {
            words.addAll(List.of("--profile", profile));
        }
        if (commandConfig != null) {
            words.addAll(List.of("--command-config", commandConfig));
        }
        if (requestTimeout != null) {
            words.addAll(List.of("--request-timeout", requestTimeout));
        }
        return words;
    }

    /** Takes the variable as if it had been typed, unless the option was. */
    void takeRequestTimeoutFrom(Map<String, String> environment) {
        String time = environment.getOrDefault(TIMEOUT_VARIABLE, "");
        if (time.isBlank() || (requestTimeout != null && !timeoutImplied)) {
            return;
        }
        if (Quantity.duration(TIMEOUT_VARIABLE, time).isZero()) {
            throw CommandFailure.usage(TIMEOUT_VARIABLE + " must be greater than 0");
        }
        requestTimeout = time;
        timeoutImplied = false;
    }

    /** For a command whose requests take longer than most. */
    public void requestTimeoutUnlessGiven(String time) {
        if (requestTimeout == null) {
            requestTimeout = time;
            timeoutImplied = true;
        }
    }

    /**
     * For a command that shows more with {@code --verbose}, as its Kafka tool does: then nothing is
     * traced.
     */
    public boolean takeVerbose() {
        boolean asked = verbose;
        verbose = false;
        return asked;
    }
}
