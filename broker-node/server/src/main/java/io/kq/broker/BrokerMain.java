package io.kq.broker;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.ContainerSettings;
import io.kq.broker.config.Host;
import io.kq.broker.config.KernelKeys;
import io.kq.broker.config.NativeCheck;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.SettingsFile;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.KafkaJvm;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.health.UserFindings;
import io.kq.broker.logging.Logging;
import io.kq.broker.logging.LoggingConfig;
import io.kq.broker.logging.LoggingConfig.Format;
import io.kq.broker.paging.MemoryAdvice;
import io.kq.broker.zookeeper.SingleBrokerClaim;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.OutOfMemoryExit;
import io.kq.runtime.Threads;
import io.kq.runtime.io.DiskFull;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of a node. Standard output carries one line, when the node takes requests; a refused
 * start is two lines on standard error; everything else is in the log. SIGTERM and SIGINT stop it
 * in good order, within a bound.
 */
public final class BrokerMain {

    private static final Logger log = LoggerFactory.getLogger(BrokerMain.class);

    /** What stopping may take beyond the drain: closing services, syncing the log, the quorum. */
    private static final Duration STOP_BOUND = Duration.ofSeconds(30);

    /** Given by launchers that keep logs elsewhere than the settings say. */
    private static final String LOG_DIRECTORY_PROPERTY = "kq.log.dir";

    /** Given by parents that may be killed: the node stops when its standard input ends. */
    private static final String STOP_WITH_STDIN_PROPERTY = "kq.stop.when.stdin.closes";

    private static final String NAME_TTL_SECONDS = "5";

    private BrokerMain() {}

    /** Runs until the process is stopped. */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.US); // for the libraries: kq itself never uses the default
        Logging.configure(LoggingConfig.initial());
        // The JVM would print it on standard error, which need not be the log.
        Thread.setDefaultUncaughtExceptionHandler(BrokerMain::uncaught);
        // Names of nodes move to other addresses, and come to life after this process does.
        Security.setProperty("networkaddress.cache.ttl", NAME_TTL_SECONDS);
        System.setProperty("networkaddress.cache.ttl", NAME_TTL_SECONDS); // gRPC looks here
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        int exitCode = run(arguments, System.out, System.err);
        if (exitCode != 0) {
            System.exit(exitCode);
        }
    }

    /** Ratis lets its own threads die of exceptions when it closes a server. */
    private static void uncaught(Thread thread, Throwable failure) {
        String what = "Uncaught exception thread=" + thread.getName();
        boolean inKq =
                Stream.of(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().startsWith("io.kq."));
        if (!inKq || !Bugs.reportIfBug(what, failure)) {
            log.error(what, failure);
        }
    }

    /** Blocks as long as the node runs; answers the exit code. */
    private static int run(String[] text, PrintStream out, PrintStream err) {
        OutOfMemoryExit outOfMemoryExit = new OutOfMemoryExit();
        try {
            Arguments arguments = Arguments.parse(text);
            switch (arguments.mode()) {
                case HELP -> out.print(Arguments.USAGE);
                case VERSION -> out.println(Version.text());
                case CHECK_CONFIG, SHOW_CONFIG, START, BACKUP, RESTORE, VERIFY, RECLAIM ->
                        withSettings(arguments, out, err);
            }
            return 0;
        } catch (StartRefusedException refused) {
            err.println(refused.forPeople());
            return refused.exitCode();
        } catch (InvalidPathException e) {
            StartRefusedException refused =
                    StartRefusedException.config(
                            "INVALID_CONFIG",
                            FileProblem.of(e),
                            "correct the path; in a settings file, write / for \\");
            err.println(refused.forPeople());
            return refused.exitCode();
        } catch (RuntimeException | Error bug) {
            if (outOfMemoryExit.follows(bug)) {
                outOfMemoryExit.await();
                log.error("Cannot start", bug);
                err.println("error: the node cannot start: " + bug + ". [OUT_OF_MEMORY]");
                err.println("  next: give the node more heap, such as KQ_HEAP_OPTS=-Xmx2g");
                return OutOfMemoryExit.CODE;
            }
            log.error("Cannot start", bug);
            err.println("error: the node cannot start: " + bug + ". [INTERNAL]");
            err.println("  next: this is a bug in kq; see the node's log");
            return StartRefusedException.EXIT_FAILED;
        }
    }

    private static void withSettings(Arguments arguments, PrintStream out, PrintStream err) {
        Map<String, String> environment = System.getenv();
        NodeInput input =
                NodeInput.read(arguments, environment, note -> err.println("note: " + note));
        if (arguments.mode() == Arguments.Mode.CHECK_CONFIG
                && input.file().container().isPresent()) {
            new ContainerCheck(out, err).run(input.file().container().get(), environment);
            return;
        }
        SettingsFile file = input.file().requireProperties();
        for (String warning : file.warnings()) {
            err.println("warning: " + warning + " [DUPLICATE_CONFIG]");
        }
        if (arguments.mode() == Arguments.Mode.CHECK_CONFIG) {
            ConfigSources.ofNode().translate(file, KafkaJvm.of(environment), out::println);
        }
        Settings settings = settings(file.properties(), input.overrides(), environment, err);
        if (arguments.mode() == Arguments.Mode.SHOW_CONFIG) {
            settings.all()
                    .forEach((key, setting) ->
                            out.println(
                                    key.name() + "=" + setting.text() + "  # " + setting.origin()));
            return;
        }
        Host host = Host.local(environment);
        NodeConfig config = NodeConfig.from(settings, host);
        config.dataDirectories().forEach(FileCheck::refuseKafkasDirectory);
        if (arguments.mode() == Arguments.Mode.CHECK_CONFIG) {
            FileCheck.requireFiles(config, ambiguities(err));
            FileCheck.requireDirectories(config);
        } else if (arguments.mode() == Arguments.Mode.START) {
            NativeCheck.requireDirectory(config.dataDirectories());
            FileCheck.requireFiles(config, ambiguities(err));
            file.zooKeeperBroker().ifPresent(broker -> requireSingleBroker(broker, config, err));
            start(config, settings, host, out, err);
        } else {
            new OfflineCommands(config, host, out, err).run(arguments);
        }
    }

    /** Ratis resolves the name for its lock file. Starting early lets it share this lookup. */
    private static void resolveHostName() {
        Clock clock = Clock.system();
        long startNanos = clock.nanoTime();
        Host.localAddress();
        Duration elapsed = Duration.ofNanos(clock.nanoTime() - startNanos);
        if (elapsed.toSeconds() >= 1) {
            log.warn(
                    "Resolving this machine's host name took {} ms, which delays every start. Add"
                            + " the name to /etc/hosts.",
                    elapsed.toMillis());
        }
    }

    private static void requireSingleBroker(
            ZooKeeperBroker broker, NodeConfig config, PrintStream err) {
        err.println("note: asking ZooKeeper whether this is its only broker");
        SingleBrokerClaim claim =
                new SingleBrokerClaim(broker, config.dataDirectories().get(0), Clock.system());
        boolean isAcquired = claim.acquire();
        if (!isAcquired) {
            err.println("note: there is no such ZooKeeper, so this broker starts alone");
        }
        claim.keep(
                isAcquired,
                refused -> {
                    err.println(refused.forPeople());
                    System.exit(refused.exitCode());
                });
    }

    private static Consumer<String> ambiguities(PrintStream err) {
        return warning -> err.println("warning: " + warning + " [AMBIGUOUS_CONFIG]");
    }

    /**
     * The launcher's directory of logs is a setting like any other from here on: so those who ask a
     * node for its settings are told where its log is.
     */
    private static Settings settings(
            List<Property> file,
            List<String> arguments,
            Map<String, String> environment,
            PrintStream err) {
        ConfigSources sources = ConfigSources.ofNode();
        Settings given = sources.resolve(file, environment, arguments, ambiguities(err));
        String directory = System.getProperty(LOG_DIRECTORY_PROPERTY, "");
        if (directory.isEmpty() || given.find(NodeKeys.LOGGING_DIRECTORY).isPresent()) {
            return given;
        }
        List<String> overrides = new ArrayList<>(arguments);
        overrides.add(NodeKeys.LOGGING_DIRECTORY.name() + "=" + directory);
        return sources.resolve(file, environment, overrides);
    }

    private static void start(
            NodeConfig config, Settings settings, Host host, PrintStream out, PrintStream err) {
        prepareBeans();
        openLog(logging(config));
        log.info("Starting version={} settings={}", Version.text(), nonDefault(settings));
        Threads.named("kq-host-lookup").newThread(BrokerMain::resolveHostName).start();
        StartWarnings warnings = new StartWarnings(config, err);
        warnings.aboutPortsWithoutTls();
        StopSequence stop = new StopSequence();
        Threads.onShutdown("kq-stop", () -> stop(config, stop));
        if (Boolean.getBoolean(STOP_WITH_STDIN_PROPERTY)) {
            Threads.single("kq-stdin").execute(() -> exitAtEndOf(System.in));
        }
        Node node;
        try {
            node = Node.start(config, NodeEnvironment.ofProcess(host, new HaltingFaults()), stop);
        } catch (RuntimeException e) {
            stop.run();
            RuntimeException failure =
                    DiskFull.message(e)
                            .<RuntimeException>map(full ->
                                    StartRefusedException.diskFull(config.dataDirectory(), full))
                            .orElse(e);
            if (failure instanceof StartRefusedException refused
                    && config.own().logDirectory().isPresent()) {
                log.error("Cannot start: {}", refused.forPeople());
            }
            throw failure;
        }
        String client = node.addresses().client().toString();
        log.info("Ready cluster={} client={}", node.clusterId(), client);
        UserFindings.of(
                        config.nodeId(),
                        config.access().listeners().needingUsers(),
                        node.requests().log().image())
                .ifPresent(warnings::aboutMissingUsers);
        if (node.lostItsVote()) {
            err.println(
                    "warning: this node has a new disk and has lost its metadata quorum vote; it"
                            + " runs as a broker only. [VOTER_DISK_LOST]");
            err.println("  next: kq cluster replace-voter " + config.nodeId());
        }
        out.println(
                "kq node "
                        + config.nodeId()
                        + " ready cluster="
                        + node.clusterId()
                        + " client="
                        + client);
        out.flush();
        if (ContainerSettings.areWanted(System.getenv())) {
            ContainerReadiness.announce(config.nodeId(), System.getenv(), out, err);
        }
        if (settings.get(KernelKeys.MEMORY_LOCK)) {
            MemoryAdvice.start();
        }
        // All threads of kq are daemons: the process lives as long as this one.
        stop.awaitEnd();
    }

    /** Ratis registers a bean when it starts, and the JVM's first one takes a tenth of a second. */
    private static void prepareBeans() {
        Threads.named("kq-beans").newThread(ManagementFactory::getPlatformMBeanServer).start();
    }

    /** A node that logs nowhere would be noticed only when its log is needed. */
    private static void openLog(LoggingConfig config) {
        try {
            Logging.configure(config);
        } catch (UncheckedIOException e) {
            Logging.configure(LoggingConfig.initial());
            throw StartRefusedException.unusable(
                    "LOG_DIRECTORY_UNUSABLE",
                    "log directory " + config.directory().map(Path::toString).orElse(""),
                    "logging.directory",
                    Objects.requireNonNull(e.getCause()));
        }
    }

    private static LoggingConfig logging(NodeConfig config) {
        return new LoggingConfig(
                config.own().logDirectory(),
                config.own().jsonLog() ? Format.JSON : Format.TEXT,
                config.own().logLevel(),
                Integer.toString(config.nodeId()),
                LoggingConfig.Files.USUAL);
    }

    private static Map<String, String> nonDefault(Settings settings) {
        return settings.all().entrySet().stream()
                .filter(entry -> entry.getValue().origin() != Origin.DEFAULT)
                .collect(
                        Collectors.toMap(
                                entry -> nameOf(entry.getKey()),
                                entry -> entry.getValue().text(),
                                (one, other) -> one,
                                LinkedHashMap::new));
    }

    private static String nameOf(ConfigKey<?> key) {
        return key.name();
    }

    /** The shutdown hook: the process ends when this returns, or when its time is over. */
    private static void stop(NodeConfig config, StopSequence stop) {
        if (stop.hasRun()) {
            return;
        }
        log.info("Stopping");
        Duration bound = config.sessions().drainTimeout().plus(STOP_BOUND);
        var watchdog = Threads.scheduler("kq-stop-watchdog");
        var halt =
                watchdog.schedule(() -> haltAfter(bound), bound.toMillis(), TimeUnit.MILLISECONDS);
        stop.run();
        log.info("Stopped");
        halt.cancel(false);
        watchdog.shutdownNow();
        Logging.close();
    }

    private static void haltAfter(Duration timeout) {
        try {
            ThreadDump.lines(Thread.getAllStackTraces())
                    .forEach(line -> log.warn("Still running {}", line));
            log.error("Halting: shutdown timed out timeout={}", timeout);
        } finally {
            Runtime.getRuntime().halt(HaltingFaults.EXIT_FAULT);
        }
    }

    private static void exitAtEndOf(InputStream in) {
        try {
            while (in.read() >= 0) {
                // What is written there means nothing.
            }
        } catch (IOException e) {
            // As good as its end.
        }
        System.exit(0);
    }
}
