package io.kq.broker.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.kq.log.index.IndexStore;
import io.kq.runtime.Bugs;
import io.kq.runtime.NoBugs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The outcome of one seed. */
record SeedRun(long digest, Set<Milestone> milestones, Optional<Throwable> failure) {

    /**
     * Prints the digest of each seed. The arguments are a directory, then pairs of workload and
     * seed.
     */
    public static void main(String[] arguments) throws IOException {
        for (int i = 1; i < arguments.length; i += 2) {
            SeedRun run =
                    of(
                            Workload.valueOf(arguments[i]),
                            Long.parseLong(arguments[i + 1]),
                            PlantedBug.NONE,
                            Path.of(arguments[0]),
                            false);
            System.out.println("digest " + run.digest());
        }
    }

    /** {@code traced} prints the last events. */
    static SeedRun of(Workload workload, long seed, PlantedBug bug, Path directory, boolean traced)
            throws IOException {
        Path home = directory.resolve("cluster");
        Logger product = (Logger) LoggerFactory.getLogger("io.kq");
        Level level = product.getLevel();
        product.setLevel(traced ? Level.INFO : Level.WARN);
        product.setAdditive(false);
        Cluster cluster = new Cluster(workload, seed, bug, home, traced);
        LogWatch watch = new LogWatch(cluster);
        watch.start();
        product.addAppender(watch);
        Optional<Throwable> failure = Optional.empty();
        try {
            Bugs.Watch bugs = new Bugs.Watch();
            if (workload == Workload.QUEUES) {
                new Scenario(cluster).run();
            } else {
                new KeyedScenario(cluster).run();
            }
            NoBugs.since(bugs);
        } catch (AssertionError | RuntimeException e) {
            failure = Optional.of(e);
        } finally {
            if (traced) {
                System.out.println(cluster.trace);
            }
            cluster.machines.forEach(machine -> machine.crash(false));
            product.detachAppender(watch);
            product.setAdditive(true);
            product.setLevel(level);
            delete(home);
        }
        return new SeedRun(cluster.digest(), cluster.milestones, failure);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Adds the product's log to the trace, and fails the run on an exception that it only logs. */
    private static final class LogWatch extends AppenderBase<ILoggingEvent> {
        private final Cluster cluster;
        private final Thread thread = Thread.currentThread();

        LogWatch(Cluster cluster) {
            this.cluster = cluster;
        }

        @Override
        protected void append(ILoggingEvent event) {
            // The volumes refuse an index on purpose.
            if (!thread.equals(Thread.currentThread())
                    || event.getLoggerName().equals(IndexStore.class.getName())) {
                return;
            }
            cluster.trace.add(event.getLevel() + " " + event.getFormattedMessage());
            if (event.getThrowableProxy() instanceof ThrowableProxy logged) {
                cluster.failIfBug(event.getMessage(), logged.getThrowable());
            }
        }
    }
}
