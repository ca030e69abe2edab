package io.kq.system.driver.transaction;

import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.NewTopic;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Progress;
import io.kq.system.history.Event;
import io.kq.system.history.Event.Mark;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.TransactionEvent.Cleanup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Transactional clients of a cluster whose brokers have the ids 0, 1, ..., and their history.
 * Create the topics, start it, mark each fault, and finish it. A method throws
 * IllegalStateException if the cluster makes no progress. One thread.
 */
public final class TransactionWorkload implements AutoCloseable {

    /** The consumer group of the copiers. */
    public static final String GROUP = "copiers";

    /** Of every wait. It exceeds the timeout of any transaction that is left open. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration SCRIPTED_TRANSACTION_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(30);
    private static final int CREATION_ATTEMPTS_MAX = 20;

    private final HistoryWriter history;
    private final Run run;
    private final Background background;
    private KqAdmin admin;

    /** Starts nothing yet. The seed fixes the clients' choices, but not their timing. */
    public TransactionWorkload(
            List<String> bootstrap, TransactionalClients clients, Path historyFile, long seed) {
        history = new HistoryWriter(historyFile, Clock.system());
        run = new Run(bootstrap, clients, history);
        background = new Background(run, seed);
        admin = openAdmin(bootstrap);
    }

    private KqAdmin openAdmin(List<String> bootstrap) {
        return KqAdmin.open(profile().client(bootstrap, "scenario", ADMIN_TIMEOUT));
    }

    /** It is kq's own, whatever the other clients are. */
    public KqAdmin admin() {
        return admin;
    }

    /** A restored cluster has another id, so it needs a new admin client. */
    public void reconnectAdmin() {
        admin.close();
        admin = openAdmin(run.bootstrap());
    }

    public ClientProfile profile() {
        return run.clients().profile();
    }

    /**
     * Counters that rise while the cluster works; none while the clients are stopped. Any thread.
     */
    public Map<String, Long> counters() {
        return run.isStopped()
                ? Map.of()
                : Map.of(
                        "commits",
                        run.count(Milestone.COMMIT),
                        "copies",
                        run.count(Milestone.COPY),
                        "reads",
                        run.count(Milestone.READ));
    }

    /** Completes the history file now, without waiting for clients that may be stuck. */
    public void endHistory() {
        history.close();
    }

    public List<String> bootstrap() {
        return run.bootstrap();
    }

    /** Adds an event of another workload to the history. Any thread. */
    public void record(LongFunction<Event> event) {
        history.write(event);
    }

    public Topics topics() {
        return run.topics();
    }

    /** Creates the topics that {@link #start} needs. Each broker leads a part of the ledger. */
    public void createTopics() {
        createTopic(Topics.LEDGER, 3, Cleanup.NONE);
        createTopic(Topics.INPUT, 2, Cleanup.NONE);
        createTopic(Topics.OUTPUT, 2, Cleanup.NONE);
        createTopic(Topics.COMPACTED, 1, Cleanup.COMPACT);
        createTopic(Topics.TRIMMED, 1, Cleanup.DELETE);
    }

    /** Creates a topic with a replica on every broker. */
    public void createTopic(String name, int partitions, Cleanup cleanup) {
        NewTopic topic = topics().declare(name, partitions, cleanup);
        // The controller may not have registered all brokers yet.
        for (int attempt = 1; attempt < CREATION_ATTEMPTS_MAX; attempt++) {
            if (admin.createTopic(topic).handle((created, error) -> error == null).join()) {
                return;
            }
            run.pause(Duration.ofSeconds(1));
        }
        admin.createTopic(topic).join();
    }

    /** Starts the clients that run all the time, also after {@link #stop}. */
    public void start() {
        background.start();
    }

    /** Stops them, and returns when the group's offsets can no longer change. */
    public void stop() {
        background.stop();
        Background.COPIERS.forEach(id -> producer(id).close());
        Background.WRITERS.forEach(id -> producer(id).close());
    }

    /** Waits until each of these has happened once more. */
    public void await(Set<Milestone> milestones) {
        Map<Milestone, Long> waiting = new TreeMap<>();
        milestones.forEach(milestone -> waiting.put(milestone, run.count(milestone)));
        awaitMoreThan(waiting);
    }

    /** Waits until every milestone has been reached at some time in the run. */
    public void awaitEveryMilestone() {
        Map<Milestone, Long> waiting = new TreeMap<>();
        EnumSet.allOf(Milestone.class).forEach(milestone -> waiting.put(milestone, 0L));
        awaitMoreThan(waiting);
    }

    /** Removes from {@code waiting} each milestone that has exceeded its count. */
    private void awaitMoreThan(Map<Milestone, Long> waiting) {
        boolean reached =
                Progress.await(
                        TIMEOUT,
                        () -> {
                            background.requireAlive();
                            waiting.entrySet().removeIf(e -> run.count(e.getKey()) > e.getValue());
                            return waiting.isEmpty();
                        });
        if (!reached) {
            throw new IllegalStateException("no " + waiting.keySet() + " within " + TIMEOUT);
        }
    }

    /** Waits until transactions are committed, aborted, copied and read. */
    public void awaitProgress() {
        await(EnumSet.of(Milestone.COMMIT, Milestone.ABORT, Milestone.COPY, Milestone.READ));
    }

    /** An initialized producer for the caller's own transactions, which outlast any fault. */
    public RecordedProducer producer(String id) {
        return RecordedProducer.start(run, id, SCRIPTED_TRANSACTION_TIMEOUT);
    }

    public void mark(Mark mark, String text) {
        history.write(t -> new Event.Marked(t, mark, text, List.of()));
    }

    /**
     * Reads all partitions with read_committed, from the start to the present high watermark. The
     * caller has no open transaction, and the leaders stay as they are meanwhile.
     */
    public void scan() {
        List<TopicPartition> partitions = topics().all();
        Map<TopicPartition, Long> ends = offsets(partitions, Position.LATEST);
        Map<TopicPartition, Long> positions = new HashMap<>();
        try (Reader reader = new Reader(run, "scan", true, partitions)) {
            reader.readUpTo(ends, TIMEOUT, positions);
            offsets(partitions, Position.EARLIEST)
                    .forEach((partition, start) ->
                            history.write(t ->
                                    new TransactionEvent.Scanned(
                                            t,
                                            reader.name(),
                                            topics().number(partition),
                                            start,
                                            positions.getOrDefault(partition, 0L),
                                            ends.getOrDefault(partition, 0L))));
        }
        requirePassed(positions, ends);
    }

    /** The values that a read_uncommitted consumer gets from a partition. */
    public Set<Long> storedValues(TopicPartition partition) {
        Map<TopicPartition, Long> end = offsets(List.of(partition), Position.LATEST);
        Map<TopicPartition, Long> position = new HashMap<>();
        try (Reader reader = new Reader(run, "uncommitted", false, List.of(partition))) {
            Set<Long> values = reader.readUpTo(end, TIMEOUT, position);
            requirePassed(position, end);
            return values;
        }
    }

    private static void requirePassed(
            Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        if (!Reader.hasPassed(positions, ends)) {
            throw new IllegalStateException("a consumer stays at " + positions + " of " + ends);
        }
    }

    public long logStart(TopicPartition partition) {
        return offsets(List.of(partition), Position.EARLIEST).getOrDefault(partition, 0L);
    }

    private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, Position position) {
        return admin.listOffsets(
                        partitions.stream().collect(Collectors.toMap(one -> one, one -> position)))
                .join();
    }

    /** Stops the clients, and records the group's offsets. Scans from here on are final. */
    public void finish() {
        stop();
        mark(Mark.FINAL, "");
        Map<TopicPartition, Long> committed = admin.describeGroup(GROUP).join().committed();
        for (TopicPartition input : topics().of(Topics.INPUT)) {
            long offset = committed.getOrDefault(input, -1L);
            history.write(t -> new TransactionEvent.FinalOffset(t, topics().number(input), offset));
        }
    }

    /** Completes the history file. */
    @Override
    public void close() {
        try {
            background.stop();
        } finally {
            history.close();
            admin.close();
        }
    }
}
