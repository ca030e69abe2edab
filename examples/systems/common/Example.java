import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What every example needs: a directory, free ports, waiting and checking. run.sh configures it.
 */
final class Example {

    static final boolean IS_QUICK = Boolean.getBoolean("example.quick");

    /** Holds all data and logs of the run. */
    static final Path DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Set<Integer> PORTS = ConcurrentHashMap.newKeySet();

    interface Scenario {
        void play(Cluster kq) throws Exception;
    }

    private Example() {}

    /** Plays the scenario, stops all processes that it started, and exits with 0 if it passed. */
    static void run(Scenario scenario) {
        Runtime.getRuntime().addShutdownHook(new Thread(Child::stopAll));
        try {
            Cluster kq = Cluster.startOrConnect();
            scenario.play(kq);
            kq.checkLogs();
        } catch (Throwable failure) {
            failure.printStackTrace();
            System.out.println("      failed: " + failure);
            System.exit(1);
        }
        System.exit(0);
    }

    static void say(String fact) {
        System.out.println("      " + fact);
    }

    static void check(String fact, boolean isTrue) {
        if (!isTrue) {
            throw new AssertionError("not true: " + fact);
        }
        say(fact);
    }

    static void checkEqual(String fact, List<?> expected, List<?> actual) {
        for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
            Object wanted = i < expected.size() ? expected.get(i) : "the end";
            Object found = i < actual.size() ? actual.get(i) : "the end";
            if (!wanted.equals(found)) {
                throw new AssertionError(
                        "not true: %s. Item %d is '%s', not '%s'"
                                .formatted(fact, i, found, wanted));
            }
        }
        check(fact + " (" + expected.size() + ")", !expected.isEmpty());
    }

    /** Waits until the condition holds. Fails early if a process has died by itself. */
    static void await(String fact, Callable<Boolean> condition) throws Exception {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            Child.requireAllAlive();
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new AssertionError("not true after " + TIMEOUT.toSeconds() + " s: " + fact);
            }
            Thread.sleep(200);
        }
    }

    /** The text of a file of the examples, with each {@code ${name}} replaced by its value. */
    static String template(String file, Map<String, ?> values) throws IOException {
        String text = Files.readString(Path.of(System.getProperty("example.sources"), file));
        for (Map.Entry<String, ?> value : values.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue().toString());
        }
        return text;
    }

    /** Writes a file in the run's directory, and returns its path. */
    static String write(String file, String text) throws IOException {
        return Files.writeString(DIRECTORY.resolve(file), text).toString();
    }

    /** A port below the ephemeral range, so that no connection takes it during a restart. */
    static int freePort() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(15_000, 31_000);
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (PORTS.add(port)) {
                    return probe.getLocalPort();
                }
            } catch (IOException inUse) {
                if (attempt >= 100) {
                    throw inUse;
                }
            }
        }
    }
}
