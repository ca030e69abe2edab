package io.kq.system.driver.queue;

import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;

import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.admin.ShareGroupDescription.Partition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import io.kq.system.driver.Progress;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.history.QueueEvent.Configured;
import io.kq.system.history.QueueEvent.Counted;
import io.kq.system.history.QueueEvent.Subscribed;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Share groups on the topics of a running {@link TransactionWorkload}, each with a worker of each
 * client. A method throws IllegalStateException if the groups make no progress. One thread.
 */
public final class QueueWorkload implements AutoCloseable {

    /** A description costs a Raft entry, so it is not asked for in a tight loop. */
    private static final Duration DESCRIBE_INTERVAL = Duration.ofMillis(250);

    private final TransactionWorkload log;
    private final List<ShareGroup> groups;
    private final Shift shift = new Shift();
    private final Map<String, CompletableFuture<Void>> workers = new TreeMap<>();

    /** Starts nothing yet. */
    public QueueWorkload(TransactionWorkload log, List<ShareGroup> groups) {
        this.groups = groups;
        this.log = log;
    }

    /** Starts the workers. The seed fixes their choices, but not their timing. */
    public void start(Map<String, QueueClient> clients, long seed) {
        new DeadLetters(log).createTopic();
        RandomSource seeds = RandomSource.seeded(seed);
        for (ShareGroup group : groups) {
            subscribe(group);
            new TreeMap<>(clients)
                    .forEach((name, client) -> {
                        String id = group.id() + "-" + name;
                        RandomSource random = RandomSource.seeded(seeds.nextLong());
                        launch(id, new Worker(log, shift, group, client, id, random));
                    });
        }
    }

    private void subscribe(ShareGroup group) {
        log.admin().alterConfigs(ConfigResource.group(group.id()), group.configs(), false).join();
        if (groups.contains(ShareGroup.ORDERED)) {
            configureNewer(group);
        }
        boolean deadLetters = group.hasDeadLetters();
        long lockNanos = ShareGroup.LOCK.toNanos();
        for (TopicPartition partition : log.topics().of(group.topics().toArray(String[]::new))) {
            int number = log.topics().number(partition);
            log.record(t -> new Subscribed(t, group.id(), number, deadLetters, lockNanos));
        }
    }

    private void launch(String id, Worker worker) {
        ExecutorService thread = Threads.single(id);
        workers.put(id, CompletableFuture.runAsync(worker::run, thread));
        thread.shutdown();
    }

    private void configureNewer(ShareGroup group) {
        log.admin()
                .alterConfigs(ConfigResource.group(group.id()), group.newerConfigs(), false)
                .join();
        log.record(t ->
                new Configured(
                        t,
                        group.id(),
                        ShareGroup.DELIVERY_LIMIT,
                        group.delay().toNanos(),
                        group == ShareGroup.ORDERED));
    }

    /**
     * Waits for a further confirmed accept of each worker, and of each group in each partition of
     * the input. Long transactions block the other topics.
     */
    public void awaitProgress() {
        shift.expect(groups, workers.keySet(), log.topics().of(Topics.INPUT));
        Progress.await(
                TIMEOUT,
                () -> {
                    workers.values().forEach(worker -> worker.getNow(null));
                    return shift.awaited().isEmpty();
                });
        if (!shift.awaited().isEmpty()) {
            throw new IllegalStateException(
                    "no accept by " + shift.awaited() + " within " + TIMEOUT);
        }
    }

    /** Counters that rise while the cluster works and the input is written. Any thread. */
    public Map<String, Long> counters() {
        return log.counters().isEmpty() ? Map.of() : shift.counters();
    }

    /** Meanwhile, each worker keeps its next records and fetches no more. */
    public <T> T duringBreak(Callable<T> action) throws Exception {
        shift.setOnBreak(true);
        try {
            return action.call();
        } finally {
            shift.setOnBreak(false);
        }
    }

    public ShareGroupDescription describe(ShareGroup group) {
        return log.admin().shareGroups().describe(group.id()).join();
    }

    /**
     * After the writers have stopped: waits until no group has a backlog, or the time is up.
     * Returns the last description of each group's partitions.
     */
    public Map<ShareGroup, List<Partition>> drain() {
        Map<ShareGroup, List<Partition>> states = new EnumMap<>(ShareGroup.class);
        for (long left = TIMEOUT.dividedBy(DESCRIBE_INTERVAL); left > 0; left--) {
            boolean deferred = false;
            for (ShareGroup group : groups) {
                ShareGroupDescription described = describe(group);
                states.put(group, described.partitions());
                deferred |= !described.deferred().isEmpty();
            }
            if (!deferred
                    && states.values().stream()
                            .flatMap(List::stream)
                            .allMatch(one -> one.backlog() == 0)) {
                break;
            }
            Progress.await(DESCRIBE_INTERVAL, () -> false);
        }
        return states;
    }

    /** Drains the queues, and records the dead letters and the cluster's counts. */
    public void finish() {
        Map<ShareGroup, List<Partition>> states = drain();
        close();
        new DeadLetters(log).record();
        states.forEach((group, partitions) -> partitions.forEach(one -> record(group, one)));
    }

    private void record(ShareGroup group, Partition state) {
        int number = log.topics().number(state.id());
        log.record(t ->
                new Counted(
                        t,
                        group.id(),
                        number,
                        state.backlog(),
                        state.deadLetters(),
                        state.discarded()));
    }

    /** Returns when the workers have ended. */
    @Override
    public void close() {
        shift.end();
        CompletableFuture.allOf(workers.values().toArray(CompletableFuture<?>[]::new))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
