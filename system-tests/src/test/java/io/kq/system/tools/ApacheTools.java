package io.kq.system.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import io.kq.system.harness.Ran;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the tools of a Kafka release in this JVM, one at a time, apart from the tests' own Kafka
 * client.
 */
final class ApacheTools {

    private static final String EXIT = "org.apache.kafka.common.utils.internals.Exit";

    private static final Map<String, String> MAIN_CLASSES =
            Map.ofEntries(
                    entry("kafka-acls", "AclCommand"),
                    entry("kafka-broker-api-versions", "BrokerApiVersionsCommand"),
                    entry("kafka-cluster", "ClusterTool"),
                    entry("kafka-configs", "ConfigCommand"),
                    entry("kafka-console-consumer", "consumer.ConsoleConsumer"),
                    entry("kafka-console-producer", "ConsoleProducer"),
                    entry("kafka-console-share-consumer", "consumer.ConsoleShareConsumer"),
                    entry("kafka-consumer-groups", "consumer.group.ConsumerGroupCommand"),
                    entry("kafka-consumer-perf-test", "ConsumerPerformance"),
                    entry("kafka-delete-records", "DeleteRecordsCommand"),
                    entry("kafka-e2e-latency", "EndToEndLatency"),
                    entry("kafka-get-offsets", "GetOffsetShell"),
                    entry("kafka-groups", "GroupsCommand"),
                    entry("kafka-leader-election", "LeaderElectionCommand"),
                    entry("kafka-log-dirs", "LogDirsCommand"),
                    entry("kafka-metadata-quorum", "MetadataQuorumCommand"),
                    entry("kafka-producer-perf-test", "ProducerPerformance"),
                    entry("kafka-reassign-partitions", "reassign.ReassignPartitionsCommand"),
                    entry("kafka-share-groups", "consumer.group.ShareGroupCommand"),
                    entry("kafka-streams-groups", "streams.StreamsGroupCommand"),
                    entry("kafka-topics", "TopicCommand"),
                    entry("kafka-transactions", "TransactionsCommand"));

    private final List<URL> tools = new ArrayList<>();
    private final ClassLoader libraries;
    private final String classPath;

    ApacheTools(String classPath) throws IOException {
        List<URL> others = new ArrayList<>();
        for (String jar : classPath.strip().split(File.pathSeparator, -1)) {
            (jar.matches(".*kafka-tools-[\\d.]+jar") ? tools : others)
                    .add(Path.of(jar).toUri().toURL());
        }
        this.classPath = classPath.strip();
        libraries =
                new URLClassLoader(
                        others.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    static Set<String> names() {
        return new TreeSet<>(MAIN_CLASSES.keySet());
    }

    /** Runs a line that starts with the name of a script. */
    Ran run(List<String> words, String input) throws Exception {
        Capture capture = new Capture(String.join(" ", words));
        List<Runnable> hooks = new ArrayList<>();
        intercept(
                "setExitProcedure",
                "Procedure",
                arguments -> {
                    capture.exit((Integer) arguments[0]);
                    throw new IllegalStateException("the tool has exited");
                });
        intercept(
                "setShutdownHookAdder",
                "ShutdownHookAdder",
                arguments -> hooks.add((Runnable) arguments[1]));
        InputStream in = System.in;
        PrintStream out = System.out;
        PrintStream err = System.err;
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        // Each run loads the tool anew, because some keep their state in static fields.
        try (URLClassLoader loader = new URLClassLoader(tools.toArray(URL[]::new), libraries)) {
            System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
            System.setOut(new PrintStream(capture.out, true, UTF_8));
            System.setErr(new PrintStream(capture.err, true, UTF_8));
            Thread.currentThread().setContextClassLoader(loader);
            capture.exit(runMain(loader, words));
            hooks.forEach(Runnable::run);
        } finally {
            Thread.currentThread().setContextClassLoader(context);
            System.setIn(in);
            System.setOut(out);
            System.setErr(err);
        }
        return capture.result.join();
    }

    /** The help of a tool or subcommand. */
    String help(List<String> command) throws Exception {
        List<String> words = new ArrayList<>(command);
        words.add("--help");
        if (words.get(0).equals("kafka-e2e-latency")) {
            // Without a named option it expects its positional form.
            words.addAll(List.of("--topic", "t"));
        }
        if (!words.get(0).equals("kafka-cluster")) {
            Ran ran = run(words, "");
            return ran.out() + ran.err();
        }
        // This tool's parser calls System.exit itself.
        words.set(0, "org.apache.kafka.tools.ClusterTool");
        words.addAll(0, List.of(System.getProperty("java.home") + "/bin/java", "-cp", classPath));
        try (InputStream out =
                new ProcessBuilder(words).redirectErrorStream(true).start().getInputStream()) {
            return new String(out.readAllBytes(), UTF_8);
        }
    }

    private static int runMain(ClassLoader loader, List<String> words)
            throws ReflectiveOperationException {
        boolean byClass = words.get(0).equals("kafka-run-class");
        String name =
                byClass ? words.get(1) : "org.apache.kafka.tools." + MAIN_CLASSES.get(words.get(0));
        Object arguments = words.stream().skip(byClass ? 2 : 1).toArray(String[]::new);
        try {
            loader.loadClass(name).getMethod("main", String[].class).invoke(null, arguments);
            return 0;
        } catch (InvocationTargetException uncaught) {
            System.err.println(uncaught.getCause());
            return 1;
        }
    }

    private void intercept(String setter, String type, Consumer<Object[]> action)
            throws ReflectiveOperationException {
        Class<?> callback = libraries.loadClass(EXIT + "$" + type);
        Object proxy =
                Proxy.newProxyInstance(
                        libraries,
                        new Class<?>[] {callback},
                        (self, method, arguments) -> {
                            action.accept(arguments);
                            return self;
                        });
        libraries.loadClass(EXIT).getMethod(setter, callback).invoke(null, proxy);
    }

    /**
     * What a tool has printed at its first exit. Some catch the exception that stands for the exit,
     * and go on.
     */
    private static final class Capture {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final CompletableFuture<Ran> result = new CompletableFuture<>();
        private final String line;

        Capture(String line) {
            this.line = line;
        }

        void exit(int code) {
            result.complete(new Ran(line, code, out.toString(UTF_8), err.toString(UTF_8)));
        }
    }
}
