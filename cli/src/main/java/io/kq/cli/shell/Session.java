package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import io.kq.client.ClientConfig;
import io.kq.client.ClientProperties;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.KqShareConsumer;
import io.kq.client.ProducerConfig;
import io.kq.client.group.GroupConfig;
import io.kq.client.properties.ClientRole;
import io.kq.client.share.ShareConfig;
import io.kq.protocol.RejectedException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a command: its global options resolved, its connection. Closing it closes the
 * connection. The command's thread.
 */
public final class Session implements AutoCloseable {

    private final Shell shell;
    private final GlobalOptions options;
    private final ClientSettings settings;
    private final OutputFormat format;
    private final ClusterWait wait;
    private @Nullable KqAdmin admin;

    /** The warnings about properties that have been printed. */
    private final Set<String> warned = new HashSet<>();

    /** Whether the command prints a node's copy of the metadata. */
    private boolean showsMetadata;

    /** Whether that node has no contact with an active controller; null until it was asked. */
    private @Nullable Boolean stale;

    private Session(
            Shell shell, GlobalOptions options, ClientSettings settings, OutputFormat format) {
        this.shell = shell;
        this.options = options;
        this.settings = settings;
        this.format = format;
        boolean explicit = options.requestTimeout != null && !options.timeoutImplied;
        this.wait =
                new ClusterWait(
                        this,
                        shell.clients(),
                        explicit
                                ? settings.client().requestTimeout()
                                : ClusterWait.limitOf(shell.dialect(), settings.properties()));
    }

    /**
     * Resolves options; opens no connection yet.
     *
     * @param formats what the command can print
     */
    public static Session open(Shell shell, GlobalOptions options, OutputFormat... formats) {
        return open(shell, options, Map.of(), formats);
    }

    /**
     * The same, for a command that takes Kafka's settings.
     *
     * @param properties as typed; they win over those of {@code --command-config}
     */
    public static Session open(
            Shell shell,
            GlobalOptions options,
            Map<String, String> properties,
            OutputFormat... formats) {
        OutputFormat format = format(options, Set.copyOf(Arrays.asList(formats)));
        options.takeRequestTimeoutFrom(shell.terminal().environment());
        ClientSettings settings = ClientSettings.resolve(options, properties, shell);
        Session session = new Session(shell, options, settings, format);
        if (options.verbose) {
            session.trace(
                    "brokers "
                            + String.join(",", settings.client().bootstrapServers())
                            + " (from "
                            + settings.origin()
                            + ")");
        }
        return session;
    }

    /** For a command that connects to nothing, and so works while the profile is broken. */
    public static Session offline(Shell shell, GlobalOptions options, OutputFormat... formats) {
        OutputFormat format = format(options, Set.copyOf(Arrays.asList(formats)));
        return new Session(shell, options, ClientSettings.defaults(), format);
    }

    private static OutputFormat format(GlobalOptions options, Set<OutputFormat> formats) {
        String name = options.output;
        if (name == null) {
            return OutputFormat.TABLE;
        }
        OutputFormat format =
                OutputFormat.named(name).orElseThrow(() -> unknownFormat(name, formats));
        if (!formats.contains(format)) {
            throw unknownFormat(name, formats);
        }
        return format;
    }

    private static CommandFailure unknownFormat(String name, Set<OutputFormat> formats) {
        List<String> names =
                Arrays.stream(OutputFormat.values())
                        .filter(formats::contains)
                        .map(f -> f.name().toLowerCase(Locale.ROOT))
                        .toList();
        return CommandFailure.usage(
                "--output: '" + name + "' is not one of: " + String.join(", ", names));
    }

    public Terminal terminal() {
        return shell.terminal();
    }

    public Dialect dialect() {
        return shell.dialect();
    }

    public ClusterWait waiting() {
        return wait;
    }

    /** Whether the command stands in for one of Kafka's tools. */
    public boolean isKafkaTool() {
        return shell.dialect().isKafka();
    }

    /** A notice that Kafka's tool prints to standard output. */
    public void remark(String line) {
        if (isKafkaTool()) {
            terminal().println(line);
        } else {
            notice(line);
        }
    }

    /** A line of output that Kafka's tool lacks. Under Kafka's name it is a notice. */
    public void reportChange(String line) {
        if (isKafkaTool()) {
            notice(line);
        } else {
            terminal().println(line);
        }
    }

    public ClientSettings settings() {
        return settings;
    }

    /** The name given with {@code --profile}. */
    public Optional<String> profile() {
        return Optional.ofNullable(options.profile);
    }

    public OutputFormat format() {
        return format;
    }

    /**
     * Prints things as JSON: all in one document, or each on a line of its own, whichever was asked
     * for.
     *
     * @param name of the array that the document has
     * @param write an object for one of them
     */
    public <T> void printJson(String name, Collection<T> things, BiConsumer<JsonText, T> write) {
        printJson(name, things.stream(), write);
    }

    /** The same, printed as the stream is read. If it fails midway, the document is not closed. */
    public <T> void printJson(String name, Stream<T> things, BiConsumer<JsonText, T> write) {
        if (format == OutputFormat.JSON) {
            JsonText json = new JsonText();
            json.beginObject().name(name).beginArray();
            things.forEachOrdered(thing -> {
                write.accept(json, thing);
                terminal().print(json.take());
            });
            terminal().println(markStale(json.endArray()).endObject().toString());
            return;
        }
        things.forEachOrdered(thing -> {
            JsonText json = new JsonText();
            write.accept(json, thing);
            terminal().println(json.toString());
        });
    }

    /** Runs a read that prints a node's copy of the metadata, and warns if that may be stale. */
    public void showMetadata(Runnable readAndPrint) {
        showsMetadata = true;
        readAndPrint.run();
        if (isStale()) {
            warnStale();
        }
    }

    /** Within {@link #showMetadata}: adds {@code "stale":true} to the open object if it applies. */
    public JsonText markStale(JsonText json) {
        return isStale() ? json.name("stale").value(true) : json;
    }

    /** Asked after the read: the client then prefers the node that answered it. */
    private boolean isStale() {
        if (showsMetadata && stale == null) {
            stale = await(admin().askNode()).metadataLeader() < 0;
        }
        return Boolean.TRUE.equals(stale);
    }

    /** Says on standard error that the output may be out of date. */
    public void warnStale() {
        notice(
                "WARNING: The node that answered has no contact with an active controller, so this"
                        + " output may be stale.\n  next: kq cluster health");
    }

    /** Whether standard output may be coloured. */
    public boolean color() {
        return terminal().showsColor()
                && !options.noColor
                && terminal().environment().getOrDefault("NO_COLOR", "").isEmpty();
    }

    /**
     * Whether a person can be asked. Of Kafka's tools only one asks, and scripts may have a
     * terminal.
     */
    public boolean canAsk() {
        return terminal().tty().in()
                && !options.noInput
                && (!isKafkaTool() || dialect().is("kafka-acls"));
    }

    /** Whether warnings and notices are not wanted. */
    public boolean quiet() {
        return options.quiet;
    }

    /**
     * A line for the person, on standard error; left out with {@code -q}. At a terminal it stands
     * below what was printed before.
     */
    public void notice(String line) {
        if (!options.quiet) {
            terminal().flush();
            terminal().errorLine(line);
        }
    }

    /** A notice that starts with {@code WARNING}. */
    public void warn(String sentence) {
        notice("WARNING: " + sentence);
    }

    /** The command's client properties, after a warning for each that changes nothing. */
    public ClientProperties properties(ClientRole role) {
        warnOnce(role);
        return settings.properties();
    }

    private void warnOnce(ClientRole role) {
        Set<String> obeyed =
                isKafkaTool() ? Set.of(ClusterWait.API_TIMEOUT, ClusterWait.AUTO_CREATE) : Set.of();
        ClientProperties properties = settings.properties();
        if (obeyed.stream().anyMatch(properties.values()::has)) {
            properties = properties.only(key -> !obeyed.contains(key));
        }
        properties.warnings(role).stream().filter(warned::add).forEach(this::warn);
    }

    /** A line for someone who looks for a fault, with {@code -v} only. */
    public void trace(String line) {
        if (options.verbose) {
            terminal().errorLine("trace: " + line);
        }
    }

    /** The session's admin client, opened on first use. */
    public KqAdmin admin() {
        if (admin == null) {
            warnOnce(ClientRole.ADMIN);
            admin = shell.clients().admin(settings.client());
            if (wait.outlastsClient()) {
                wait.forNode(admin);
            }
        }
        return admin;
    }

    /** The settings for another client, after the same wait as for the admin client. */
    private ClientConfig connected() {
        if (wait.outlastsClient()) {
            var _ = admin();
        }
        return settings.client();
    }

    /** A new producer; the caller closes it. */
    public KqProducer producer(ProducerConfig config) {
        return shell.clients().producer(connected(), config);
    }

    /** A new producer that has missing topics created; the caller closes it. */
    public KqProducer autoCreatingProducer(ProducerConfig config) {
        return shell.clients().producer(connected().withAutoCreateTopics(), config);
    }

    /** A new consumer; the caller closes it. */
    public KqConsumer consumer(ConsumerConfig config) {
        return shell.clients().consumer(connected(), config);
    }

    /** A new member of a consumer group; the caller closes it. */
    public KqGroupConsumer member(ConsumerConfig config, GroupConfig group) {
        return shell.clients().member(connected(), config, group);
    }

    /** A new member of a share group; the caller closes it. */
    public KqShareConsumer shareConsumer(ShareConfig config) {
        return shell.clients().shareConsumer(connected(), config);
    }

    /**
     * Waits for an answer.
     *
     * @throws RejectedException as the future
     */
    public <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RejectedException rejected) {
                throw rejected;
            }
            if (e.getCause() instanceof OutOfMemoryError exhausted) {
                throw exhausted;
            }
            throw new IllegalStateException("a request failed unexpectedly", e.getCause());
        } catch (InterruptedException e) {
            throw CommandFailure.local("INTERRUPTED", "interrupted", e);
        }
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
    }
}
