package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.check.Levelling;
import io.kq.system.check.Levelling.Resource;
import io.kq.system.driver.Progress;
import io.kq.system.faults.transaction.TransactionClient;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.NodeProcess;
import io.kq.system.operations.load.Churn;
import io.kq.system.operations.load.Repeater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code SoakMain SECONDS}: churn on a secured cluster, whose resources must level off. */
public final class SoakMain {
    private static final Set<Feature> FEATURES =
            Set.of(Feature.TLS, Feature.SASL, Feature.ACLS, Feature.QUEUES, Feature.TIERS);

    /** Below this, the buffer of the metadata feed still fills in the middle of the run. */
    private static final Duration CONCLUSIVE = Duration.ofMinutes(45);

    private final Testbed testbed;
    private final Levelling levelling = new Levelling();
    private final Map<String, Long> rounds = new ConcurrentHashMap<>();

    private SoakMain(Testbed testbed) {
        this.testbed = testbed;
    }

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            System.err.println("error: soak takes only a number of seconds");
            System.exit(2);
        }
        int exitCode;
        try (Testbed testbed = new Testbed(Host.runDirectory(), FEATURES, Distribution.home())) {
            exitCode = new SoakMain(testbed).run(Duration.ofSeconds(Long.parseLong(arguments[0])));
        } catch (Exception | AssertionError failure) {
            ScheduleRun.report(failure);
            exitCode = 1;
        }
        System.exit(exitCode);
    }

    private int run(Duration length) throws IOException {
        for (NodeProcess node : testbed.cluster().nodes()) {
            node.addJvmOption("-XX:NativeMemoryTracking=summary");
            // The heap sizes the caches, which must reach their bounds during the warm-up.
            node.addJvmOption("-Xmx128m");
            // Larger Raft logs would hide a leak as they fill and are purged.
            node.addJvmOption("-Dkq.test.raft.heap.bytes=" + (16 << 20));
            // Each sample pauses a node for a full collection, which must not cause a failover.
            node.set("metadata.election.timeout", "5s");
            node.set("broker.session.timeout", "30s");
            // The default. Tombstones stay for a day, and would fill a small segment in minutes.
            node.set("share.coordinator.state.topic.segment.bytes", "16777216");
            // By default, abandoned producers are kept for days.
            node.set("producer.id.expiration.ms", "60000");
            node.set("transactional.id.expiration.ms", "60000");
        }
        testbed.start();
        printDeviations();
        // Each client id then has a quota of its own, which must be forgotten too.
        testbed.kq(
                "configs --alter --client-defaults --add-config"
                        + " producer_byte_rate=1MiB,consumer_byte_rate=1MiB");
        List<String> bootstrap =
                testbed.cluster().nodes().stream().map(NodeProcess::address).toList();
        try (Churn churn = new Churn(bootstrap, testbed.application());
                Repeater repeater = new Repeater()) {
            for (TransactionClient client : TransactionClient.values()) {
                repeat(
                        repeater,
                        client.toString(),
                        Duration.ofSeconds(10),
                        name -> churn.round(client, name));
            }
            repeat(repeater, "group", Duration.ofMillis(500), churn::useGroup);
            repeat(repeater, "config", Duration.ofMillis(200), churn::useConfig);
            sampleFor(length, repeater);
            repeater.finish();
        }
        int exitCode =
                ScheduleRun.print(
                        Map.of("resources after the rounds " + rounds, levelling.verdict()));
        testbed.kq("cluster health");
        if (length.compareTo(CONCLUSIVE) < 0) {
            System.out.println("void    a soak counts from " + CONCLUSIVE.toSeconds() + " s on");
            return 3;
        }
        return exitCode;
    }

    private void printDeviations() throws IOException {
        Deviations deviations = new Deviations();
        for (NodeProcess node : testbed.cluster().nodes()) {
            deviations.addNode(node);
        }
        deviations.print();
    }

    /** Keeps to one round per interval on average, so that a faster machine has the same load. */
    private void repeat(Repeater repeater, String kind, Duration interval, Consumer<String> round) {
        long beganNanos = System.nanoTime();
        repeater.every(
                Duration.ZERO,
                kind,
                () -> {
                    long number = rounds.merge(kind, 1L, Long::sum);
                    attempt(round, kind + "-" + number);
                    LockSupport.parkNanos(
                            beganNanos + number * interval.toNanos() - System.nanoTime());
                });
    }

    private static void attempt(Consumer<String> round, String name) {
        try {
            round.accept(name);
        } catch (RuntimeException e) {
            throw new AssertionError("the round " + name + " failed", e);
        }
    }

    private void sampleFor(Duration length, Repeater repeater) throws IOException {
        long samples = Math.max(Levelling.SAMPLES_MIN, length.toMinutes() / 2);
        long beganNanos = System.nanoTime();
        for (int sample = 1; sample <= samples; sample++) {
            long dueNanos = beganNanos + length.toNanos() / samples * sample;
            Progress.await(
                    length,
                    () -> {
                        repeater.requireAlive();
                        return System.nanoTime() - dueNanos >= 0;
                    });
            for (NodeProcess node : testbed.cluster().nodes()) {
                measure(node, sample);
            }
            System.out.println(
                    "sample  " + sample + " of " + samples + ", in the rounds " + rounds);
        }
    }

    /** Keeps each class histogram, which shows what has grown. Taking one collects all garbage. */
    private void measure(NodeProcess node, int sample) throws IOException {
        Files.write(
                testbed.directory().resolve("measure"),
                List.of("GC.class_histogram", "VM.native_memory summary scale=KB"));
        String report = testbed.jcmd(node, "-f measure");
        Files.writeString(
                testbed.directory().resolve("memory-" + node.id() + "-" + sample), report);
        levelling.sample(
                node.id(), Resource.HEAP_KIB, number(report, "Total +\\d+ +(\\d+)") / 1024);
        // The JDK's buffer pool does not count Netty's direct memory, but this category does.
        levelling.sample(
                node.id(),
                Resource.DIRECT_MEMORY_KIB,
                number(report, "Other \\(reserved=(\\d+)KB"));
        levelling.sample(node.id(), Resource.THREADS, entries(node, "task"));
        levelling.sample(node.id(), Resource.OPEN_FILES, entries(node, "fd"));
    }

    private static long number(String report, String pattern) {
        Matcher match = Pattern.compile(pattern).matcher(report);
        assertThat(match.find()).as("jcmd prints %s", pattern).isTrue();
        return Long.parseLong(match.group(1));
    }

    private static long entries(NodeProcess node, String table) throws IOException {
        try (Stream<Path> entries =
                Files.list(Path.of("/proc", Long.toString(node.pid()), table))) {
            return entries.count();
        }
    }
}
