package io.kq.system.driver;

import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.kq.system.check.ledger.Ledger;
import io.kq.system.history.Event;
import io.kq.system.history.Event.Mark;
import io.kq.system.history.HistoryWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writers, readers, a consumer group and observers of one topic, and the history of what they are
 * told. Start it, mark what is done to the cluster, finish it: the last reading is the truth that
 * the history is judged by. One thread.
 */
public final class Workload implements AutoCloseable {

    private static final Duration BEGIN_MAX = Duration.ofSeconds(60);
    private static final Duration LAST_READING_MAX = Duration.ofSeconds(60);

    /** Several of the intervals at which members commit. */
    private static final Duration QUIET = Duration.ofMillis(700);

    private final Plan plan;
    private final Clients clients;
    private final HistoryWriter history;
    private final Progress progress;
    private final AtomicLong questions = new AtomicLong();
    private final Observer observer;
    private final OffsetWatch offsets;
    private final Group group;
    private final List<Writer> writers = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();
    private final List<ExecutorService> readerThreads = new ArrayList<>();
    private @Nullable Duration shortDeliveryTimeout;
    private volatile boolean stopped;
    private volatile boolean suspended;
    private volatile @Nullable Reader tailing;

    /** Does nothing yet. */
    public Workload(Plan plan, Path historyFile) {
        this(plan, Clients.GRPC, historyFile);
    }

    /** The same with other producers and consumers. The observers always use kq's own client. */
    public Workload(Plan plan, Clients clients, Path historyFile) {
        this.plan = plan;
        this.clients = clients;
        history = new HistoryWriter(historyFile, Clock.system());
        progress = new Progress(plan.partitions());
        observer = new Observer(plan, history, questions);
        offsets = new OffsetWatch(plan, history, questions);
        group = new Group(plan, clients, history, progress, questions);
    }

    /**
     * Adds an idempotent producer that gives its writes up after {@code deliveryTimeout}. They are
     * in the history, but not in {@link #counts}, because some are meant to fail. Before the start.
     */
    public void addProducerWithTimeout(Duration deliveryTimeout) {
        shortDeliveryTimeout = deliveryTimeout;
    }

    /** Makes the topic, waits until all its replicas are in sync, and starts everybody. */
    public void start() {
        history.write(t ->
                new Event.Started(
                        t,
                        plan.topic(),
                        plan.partitions(),
                        plan.replicas(),
                        plan.minIsr(),
                        !clients.equals(Clients.GRPC)));
        boolean created = Progress.await(BEGIN_MAX, observer::createTopic);
        observer.start();
        if (!created || !awaitInSync(plan.replicas(), BEGIN_MAX)) {
            throw new IllegalStateException("the new topic is not in sync: " + observer.words());
        }
        offsets.start();
        for (int number = 0; number < plan.writers().size(); number++) {
            Writer writer =
                    new Writer(
                            number, plan.writers().get(number), plan, clients, history, progress);
            writers.add(writer);
        }
        if (shortDeliveryTimeout != null) {
            writers.add(
                    new Writer(
                            writers.size(),
                            Event.Acks.ALL,
                            plan.withDeliveryTimeout(shortDeliveryTimeout),
                            clients,
                            history,
                            new Progress(plan.partitions())));
        }
        writers.forEach(Writer::start);
        Reader tail = reader("tail");
        read("tail", () -> tail.follow(() -> stopped));
        Reader again = reader("again");
        read("again", () -> again.again(() -> stopped));
        group.start();
        tailing = tail;
    }

    private Reader reader(String name) {
        Reader reader = new Reader(name, plan, clients, history);
        readers.add(reader);
        return reader;
    }

    private void read(String name, Runnable reading) {
        ExecutorService thread = Threads.single("reader-" + name);
        readerThreads.add(thread);
        thread.execute(reading);
    }

    /** Who leads the partition, as far as known; -1: nobody. */
    public int leader(int partition) {
        return observer.leader(partition);
    }

    /** Who leads the metadata quorum; -1: nobody says. */
    public int metadataLeader() {
        return observer.metadataLeader();
    }

    /** Has the preferred replicas lead; how many partitions got another leader. */
    public int electPreferred() {
        return observer.electPreferred();
    }

    /** The state of all partitions in one line. */
    public String state() {
        return observer.words();
    }

    /** How many writes were acknowledged, are unknown and failed, and commits, in one line. */
    public String counts() {
        return progress.words();
    }

    /** The acknowledged writes with acks=all. */
    public long acknowledged() {
        return progress.acknowledged();
    }

    /** Counters that rise while the cluster works; none while the workload rests. Any thread. */
    public Map<String, Long> counters() {
        Reader tail = tailing;
        if (tail == null || suspended) {
            return Map.of();
        }
        Map<String, Long> counters = progress.counters();
        for (int partition = 0; partition < plan.partitions(); partition++) {
            counters.put("reads of partition " + partition, tail.position(partition));
        }
        for (int number = 0; number < writers.size(); number++) {
            counters.put("writes of producer " + number, writers.get(number).acknowledged());
        }
        counters.put("metadata changes", observer.changesDone());
        return counters;
    }

    /** Completes the history file now, without waiting for clients that may be stuck. */
    public void endHistory() {
        history.close();
    }

    /** Waits for a leader and so many in-sync replicas in each partition. */
    public boolean awaitInSync(int size, Duration bound) {
        return Progress.await(bound, () -> observer.inSync(size));
    }

    /** Waits until a write with acks=all was acknowledged in each partition from now on. */
    public boolean awaitWrites(Duration bound) {
        return progress.awaitWrites(bound);
    }

    /** Waits until a node has told the offsets of the partitions, asked from now on. */
    public boolean awaitOffsets(Duration bound) {
        return offsets.awaitAnswer(bound);
    }

    /** Waits until the consumer group has committed each partition from now on. */
    public boolean awaitCommits(Duration bound) {
        return progress.awaitCommits(bound);
    }

    /** Waits until a change of the metadata was answered well from now on. */
    public boolean awaitChange(Duration bound) {
        long before = observer.changesDone();
        return Progress.await(bound, () -> observer.changesDone() > before);
    }

    /** Waits until the partition has another leader than {@code node}, and has one. */
    public boolean awaitOtherLeader(int partition, int node, Duration bound) {
        return Progress.await(
                bound, () -> observer.leader(partition) >= 0 && observer.leader(partition) != node);
    }

    /** Waits until the partition has so many in-sync replicas, no more and no less. */
    public boolean awaitIsr(int partition, int size, Duration bound) {
        return Progress.await(bound, () -> observer.isrSize(partition) == size);
    }

    /**
     * Stops writing and changing the metadata until {@link #resume}, and waits until the group has
     * nothing left to commit. False: it went on committing.
     */
    public boolean suspend(Duration bound) {
        suspended = true;
        writers.forEach(Writer::suspend);
        observer.suspendChanges(true);
        return progress.awaitNoCommits(plan.profile().paced(QUIET), bound);
    }

    public void resume() {
        writers.forEach(Writer::resume);
        observer.suspendChanges(false);
        suspended = false;
    }

    /**
     * Writes a mark into the history.
     *
     * @param node to whom it is done; -1: to nobody in particular
     */
    public void mark(Mark mark, int node, String text) {
        List<Integer> led = node < 0 ? List.of() : observer.led(node);
        history.write(t -> new Event.Marked(t, mark, text, led));
    }

    /**
     * Ends all writing, then reads everything. False: not all of it could be read, which the
     * history shows.
     */
    public boolean finish() {
        suspended = true;
        writers.forEach(Writer::finish);
        mark(Mark.FINAL, -1, "");
        stopped = true;
        for (ExecutorService thread : readerThreads) {
            thread.shutdown();
            awaitEnd(thread);
        }
        group.finish();
        observer.finish();
        offsets.finish();
        observer.ask();
        boolean read = readAll();
        offsets.askAll();
        history.close();
        return read;
    }

    private static void awaitEnd(ExecutorService thread) {
        try {
            if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a reader does not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean readAll() {
        Map<Integer, Long> ends = new HashMap<>();
        boolean told =
                Progress.await(
                        LAST_READING_MAX,
                        () -> {
                            offsets.askAll().forEach((p, end) -> ends.merge(p, end, Math::max));
                            return ends.size() == plan.partitions();
                        });
        try (Reader reader = new Reader(Ledger.FINAL_READER, plan, clients, history)) {
            return told && reader.upTo(ends, LAST_READING_MAX);
        }
    }

    @Override
    public void close() {
        stopped = true;
        readerThreads.forEach(ExecutorService::shutdown);
        readerThreads.forEach(Workload::awaitEnd);
        writers.forEach(Writer::close);
        readers.forEach(Reader::close);
        group.close();
        offsets.close();
        observer.close();
        history.close();
    }
}
