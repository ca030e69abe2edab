package io.kq.system.driver.transaction;

import io.kq.protocol.RejectedException;
import io.kq.system.driver.Progress;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import io.kq.system.history.Event;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.WrittenValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** What the clients of one workload share. Any thread. */
final class Run {

    private final List<String> bootstrap;
    private final TransactionalClients clients;
    private final HistoryWriter history;
    private final Topics topics;
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicLong values = new AtomicLong();
    private final Map<Milestone, Long> reached = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    Run(List<String> bootstrap, TransactionalClients clients, HistoryWriter history) {
        this.bootstrap = List.copyOf(bootstrap);
        this.clients = clients;
        this.history = history;
        this.topics = new Topics(bootstrap.size(), history);
    }

    List<String> bootstrap() {
        return bootstrap;
    }

    TransactionalClients clients() {
        return clients;
    }

    Topics topics() {
        return topics;
    }

    /** A number for an instance, a transaction or a name. */
    int nextNumber() {
        return numbers.incrementAndGet();
    }

    long nextValue() {
        return WrittenValue.of(0, values.incrementAndGet());
    }

    void record(LongFunction<Event> event) {
        history.write(event);
    }

    void recordError(String client, RejectedException error) {
        record(t ->
                new TransactionEvent.ClientError(
                        t, client, error.code().name(), error.getMessage()));
    }

    /** Returns the record's value in the history. */
    long recordRead(String reader, boolean committed, long position, Delivered read) {
        int partition = topics.number(read.partition());
        long value = WrittenValue.read(read.value(), partition);
        record(t ->
                new TransactionEvent.Read(
                        t, reader, committed, partition, position, read.offset(), value));
        return value;
    }

    void reach(Milestone milestone) {
        reached.merge(milestone, 1L, Long::sum);
    }

    long count(Milestone milestone) {
        return reached.getOrDefault(milestone, 0L);
    }

    boolean isStopped() {
        return stopped;
    }

    void setStopped(boolean value) {
        stopped = value;
    }

    /** A pause between two actions of a client. */
    void pace(Duration time) {
        pause(clients.profile().paced(time));
    }

    /** Returns early if the workload stops. */
    void pause(Duration time) {
        Progress.await(time, this::isStopped);
    }
}
