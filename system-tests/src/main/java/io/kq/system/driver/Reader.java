package io.kq.system.driver;

import io.kq.protocol.RejectedException;
import io.kq.system.driver.Clients.Delivered;
import io.kq.system.history.HistoryWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** A consumer of all partitions that writes down what it is given. One thread. */
final class Reader implements AutoCloseable {

    private static final Duration WAIT = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Clients.Consumer consumer;
    private final ReadLog log;
    private final Duration rereadPause;

    Reader(String name, Plan plan, Clients clients, HistoryWriter history) {
        log = new ReadLog(name, history);
        rereadPause = plan.profile().paced(Duration.ofSeconds(2));
        consumer = clients.consumer(plan, name);
    }

    /** Goes to the first offsets of all partitions. False: nobody can say which those are. */
    boolean begin() {
        try {
            consumer.seekToBeginning().forEach(log::stand);
            return true;
        } catch (RejectedException e) {
            return false;
        }
    }

    /** The next offset of each partition; 0 before it has begun. Any thread. */
    long position(int partition) {
        return log.nexts().getOrDefault(partition, 0L);
    }

    /** Follows what is written, until it is told to stop. */
    void follow(BooleanSupplier stopped) {
        while (!stopped.getAsBoolean() && !begin()) {
            pause();
        }
        while (!stopped.getAsBoolean()) {
            poll();
        }
    }

    /** Reads from the beginning to what is the end then, again and again. */
    void again(BooleanSupplier stopped) {
        while (!stopped.getAsBoolean()) {
            if (begin()) {
                readToTheEnd(stopped);
            }
            Progress.await(rereadPause, stopped);
        }
    }

    private void readToTheEnd(BooleanSupplier stopped) {
        int count = 1;
        while (count > 0 && !stopped.getAsBoolean()) {
            count = poll();
        }
    }

    /** Reads from the beginning up to these offsets. False: it did not get there in time. */
    boolean upTo(Map<Integer, Long> ends, Duration bound) {
        if (!Progress.await(bound, this::begin)) {
            return false;
        }
        return Progress.await(
                bound,
                () -> {
                    poll();
                    return ends.entrySet().stream()
                            .allMatch(end ->
                                    log.nexts().getOrDefault(end.getKey(), -1L) >= end.getValue());
                });
    }

    private static void pause() {
        Progress.await(PAUSE, () -> false);
    }

    /** Number of records that came. */
    private int poll() {
        List<Delivered> records;
        try {
            records = consumer.poll(WAIT);
        } catch (RejectedException e) {
            pause();
            tryAgain();
            return 0;
        }
        log.read(records);
        return records.size();
    }

    /** What poll throws for it throws again until the partition is sought. */
    private void tryAgain() {
        log.nexts().forEach(consumer::seek);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
