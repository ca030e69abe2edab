package io.kq.broker.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.kq.broker.logging.LoggingConfig.Format;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sets up logging of this process. Called on the main thread, before anything else is started. */
public final class Logging {

    private static final String PATTERN =
            "%d{\"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'\",UTC} %-5level %property{node}%logger{0} "
                    + "%replace(%msg){'[\\r\\n]+',' '}%n";

    /** Whose lines are JSON already, and have a file of their own where there are files. */
    private static final String AUDIT = "io.kq.audit";

    /** How often it is looked whether a file is full; a minute, if nobody says otherwise. */
    private static final Duration SIZE_CHECK = new Duration(100);

    /** Ratis' account of elections and roles, which is logged from the level debug on. */
    private static final List<String> RAFT_DETAILS =
            List.of("org.apache.ratis.server.RaftServer", "org.apache.ratis.server.impl.RoleInfo");

    /** Libraries log warnings and errors, except for these. */
    private static final Map<String, Level> FOREIGN_LEVELS =
            Map.of(
                    // These write several lines a second while a voter is down or stops, which the
                    // controller says in one.
                    "org.apache.ratis.grpc.server.GrpcLogAppender",
                    Level.ERROR,
                    "org.apache.ratis.grpc.server.GrpcServerProtocolService",
                    Level.ERROR,
                    "org.apache.ratis.thirdparty.io.grpc",
                    Level.ERROR,
                    // A connection that ended while something was to be written, with its stack.
                    "io.grpc.netty.NettyServerHandler",
                    Level.ERROR,
                    // A message over the bound, with its stack. Who sent it is told.
                    "io.grpc.netty.NettyServerStream",
                    Level.ERROR,
                    // A mirror's client logs each failed attempt, and may quote its credentials.
                    "org.apache.kafka",
                    Level.OFF,
                    "io.grpc.internal.ManagedChannelImpl",
                    Level.ERROR);

    private Logging() {}

    /**
     * Replaces what was set up before. Also takes in java.util.logging.
     *
     * @throws UncheckedIOException the log's file cannot be written; nothing is logged then
     */
    public static void configure(LoggingConfig config) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        configure(context, config);
        LevelChangePropagator toJavaLogging = new LevelChangePropagator();
        toJavaLogging.setContext(context);
        toJavaLogging.setResetJUL(true);
        toJavaLogging.start();
        context.addListener(toJavaLogging);
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    /** Writes what is still buffered and closes files. */
    public static void close() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
    }

    /** Leaves java.util.logging alone, which an embedded node shares with its application. */
    static void configure(LoggerContext context, LoggingConfig config) {
        context.reset();
        context.putProperty("node", config.node().isEmpty() ? "" : "node=" + config.node() + " ");

        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        Appender<ILoggingEvent> lines =
                config.directory()
                        .map(directory ->
                                file(
                                        context,
                                        config.files(),
                                        directory.resolve("kq"),
                                        encoder(context, config)))
                        .orElseGet(() -> standardError(context, config));
        lines.addFilter(new ClosingVoter());
        root.addAppender(lines);
        root.setLevel(Level.WARN);
        Logger audit = context.getLogger(AUDIT);
        audit.setLevel(Level.INFO);
        config.directory()
                .ifPresent(directory -> {
                    audit.setAdditive(false);
                    audit.addAppender(
                            file(
                                    context,
                                    config.files(),
                                    directory.resolve("audit"),
                                    text(context, "%msg%n")));
                });
        setLevel(context, config.level());
    }

    /** From which level on kq's own lines are written, from now on. Any thread. */
    public static void setLevel(String level) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            setLevel(context, level);
        }
    }

    /**
     * For an embedded node, whose log is a test's output. Audit entries count as info lines, and
     * Ratis does not warn of pauses or of peers that the test has stopped.
     */
    public static void quietForTests() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(AUDIT).setLevel(null);
            context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
        }
    }

    private static void setLevel(LoggerContext context, String name) {
        Level own = Level.toLevel(name);
        context.getLogger("io.kq").setLevel(own);
        Level details = Level.DEBUG.isGreaterOrEqual(own) ? Level.INFO : Level.WARN;
        RAFT_DETAILS.forEach(logger -> context.getLogger(logger).setLevel(details));
        FOREIGN_LEVELS.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
    }

    private static Appender<ILoggingEvent> standardError(
            LoggerContext context, LoggingConfig config) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(encoder(context, config));
        appender.start();
        return appender;
    }

    private static Appender<ILoggingEvent> file(
            LoggerContext context,
            LoggingConfig.Files files,
            Path path,
            Encoder<ILoggingEvent> encoder) {
        Path directory = Objects.requireNonNull(path.getParent());
        String name = path.getFileName().toString();
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        NumberedFiles numbered = new NumberedFiles(directory, name, files.olderMax());
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setName(name);
        appender.setFile(numbered.getActiveFileName());
        appender.setEncoder(encoder);

        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setContext(context);
        size.setMaxFileSize(new FileSize(files.bytesMax()));
        size.setCheckIncrement(SIZE_CHECK);
        size.start();
        appender.setRollingPolicy(numbered);
        appender.setTriggeringPolicy(size);
        appender.start();
        if (!appender.isStarted()) {
            throw new UncheckedIOException(
                    new IOException("its " + name + ".log cannot be written"));
        }
        return appender;
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext context, LoggingConfig config) {
        if (config.format() == Format.JSON) {
            JsonLines json = new JsonLines(config.node());
            json.setContext(context);
            json.start();
            return json;
        }
        return text(context, PATTERN);
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context, String pattern) {
        PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setContext(context);
        text.setPattern(pattern);
        text.start();
        return text;
    }
}
