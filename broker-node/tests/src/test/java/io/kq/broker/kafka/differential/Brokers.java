package io.kq.broker.kafka.differential;

import static java.util.stream.Collectors.groupingBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.kafka.shaded.common.message.FindCoordinatorRequestData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Runs seeds against single-node clusters of kq or Kafka that have the same settings. */
final class Brokers {

    /** Scripts mostly wait, so many run at a time. */
    private static final int THREADS = 24;

    /** Both brokers have these settings, which only shorten waits or make them predictable. */
    static final List<String> SETTINGS =
            List.of(
                    "group.initial.rebalance.delay.ms=0",
                    "group.consumer.assignment.interval.ms=0",
                    "log.cleaner.backoff.ms=50",
                    "log.cleaner.dedupe.buffer.size=2097152",
                    "auto.create.topics.enable=false");

    /** Starts a broker, and runs seeds that all need, or all do not need, a short retention. */
    interface Broker {
        Map<Long, List<Step>> run(Path directory, boolean expires, List<Long> seeds)
                throws Exception;
    }

    private Brokers() {}

    static Map<Long, List<Step>> kq(Path directory, boolean expires, List<Long> seeds) {
        List<String> settings = new ArrayList<>(SETTINGS);
        if (expires) {
            settings.add("offsets.retention=1m");
        }
        try (KafkaCluster cluster =
                KafkaCluster.start(directory, 1, settings.toArray(String[]::new))) {
            return runScripts(cluster.port(0), expires, seeds);
        }
    }

    static Map<Long, List<Step>> kafka(Path directory, boolean expires, List<Long> seeds)
            throws Exception {
        try (ReferenceKafka kafka = new ReferenceKafka(directory)) {
            kafka.start(expires);
            return runScripts(kafka.port(), expires, seeds);
        }
    }

    /** The scripts of expiry get a broker of their own, so that nothing expires in the others. */
    static Map<Long, List<Step>> run(Broker broker, Path directory, Collection<Long> seeds) {
        Map<Boolean, List<Long>> byExpiry =
                seeds.stream().collect(groupingBy(seed -> Script.of(seed) == Script.EXPIRY));
        Map<Long, List<Step>> steps = new TreeMap<>();
        inParallel(
                        2,
                        byExpiry.keySet(),
                        expires ->
                                () ->
                                        broker.run(
                                                directory.resolve(expires ? "expiring" : "plain"),
                                                expires,
                                                byExpiry.get(expires)))
                .values()
                .forEach(steps::putAll);
        return steps;
    }

    private static Map<Long, List<Step>> runScripts(int port, boolean expires, List<Long> seeds) {
        try (Session session = new Session(port, -1)) {
            Topic.SHARED.forEach(
                    (name, partitions) -> Topic.create(session, name, name, partitions, Map.of()));
            awaitCoordinators(session);
        }
        return inParallel(
                expires ? seeds.size() : THREADS, seeds, seed -> () -> Script.run(port, seed));
    }

    /** Kafka creates the coordinators' topics at the first lookup, and then loads them. */
    private static void awaitCoordinators(Session session) {
        for (int type = 0; type < 2; type++) {
            FindCoordinatorRequestData request =
                    new FindCoordinatorRequestData().setKey("any").setKeyType((byte) type);
            session.await(
                    "a coordinator exists",
                    () ->
                            session.send(request, 3)
                                            .as(FindCoordinatorResponseData.class)
                                            .errorCode()
                                    == 0);
        }
        InitProducerIdRequestData init =
                new InitProducerIdRequestData()
                        .setTransactionalId("any")
                        .setTransactionTimeoutMs(1000);
        session.await(
                "transactions are served",
                () -> session.send(init, 4).as(InitProducerIdResponseData.class).errorCode() == 0);
        session.await(
                "groups are served",
                () -> new Offsets(session, "any").classicState().equals("Dead"));
    }

    /** Waits for all tasks, also if one fails, so that none leaves a broker running. */
    static <K extends Comparable<K>, V> Map<K, V> inParallel(
            int threads, Collection<K> keys, Function<K, Callable<V>> task) {
        ExecutorService pool = Executors.newFixedThreadPool(threads, Threads.named("differential"));
        try {
            Iterator<Future<V>> futures =
                    pool.invokeAll(keys.stream().map(task).toList()).iterator();
            Map<K, V> results = new TreeMap<>();
            for (K key : keys) {
                results.put(key, futures.next().get());
            }
            return results;
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("Failed to run the scripts", e);
        } finally {
            pool.shutdownNow();
        }
    }
}
