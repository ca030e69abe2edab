package io.kq.system.driver.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.transaction.TransactionalClients.Membership;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.TransactionEvent.Result;
import io.kq.system.history.WrittenValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a transactional producer, whose requests and their outcomes go into the history.
 * A failed call throws a {@link RejectedException}, unless it returns its outcome. One thread.
 */
public final class RecordedProducer implements AutoCloseable {

    /** Of a call that times out. Together they outlast any failover. */
    private static final int ATTEMPTS_MAX = 8;

    private static final Duration FLUSH_MAX = Duration.ofMinutes(1);
    private static final int SIZE_MAX = 300;

    /** Keys fall out of use, so that each has a last value that compaction must keep. */
    private static final int VALUES_PER_KEY = 50;

    /** A record that was sent. Its future completes when its outcome is in the history. */
    public record Sent(long value, CompletableFuture<Long> offset) {}

    private final Run run;
    private final String id;
    private final int instance;
    private final TransactionalClients.Producer producer;
    private final List<Sent> sent = new ArrayList<>();
    private int transaction;

    private RecordedProducer(Run run, String id, Duration timeout) {
        this.run = run;
        this.id = id;
        instance = run.nextNumber();
        producer = run.clients().producer(run.bootstrap(), id, timeout);
    }

    /** An instance that has initialized. */
    static RecordedProducer start(Run run, String id, Duration timeout) {
        RecordedProducer started = new RecordedProducer(run, id, timeout);
        try {
            started.init();
            return started;
        } catch (RejectedException error) {
            started.close();
            throw error;
        }
    }

    private void init() {
        run.record(t -> new TransactionEvent.Initializing(t, instance, id));
        repeatAfterTimeouts(producer::init);
        run.record(t -> new TransactionEvent.Initialized(t, instance));
    }

    public String id() {
        return id;
    }

    public void begin() {
        producer.begin();
        sent.clear();
        int number = run.nextNumber();
        transaction = number;
        run.record(t -> new TransactionEvent.Begun(t, number, instance));
    }

    /** Sends a record with a new value, and does not wait. */
    public Sent write(TopicPartition partition) {
        return copy(TransactionEvent.NO_SOURCE, partition);
    }

    /** The same for a record that stands for the consumed one with the value {@code source}. */
    Sent copy(long source, TopicPartition partition) {
        int number = run.topics().number(partition);
        long value = run.nextValue();
        int key = (int) (value / VALUES_PER_KEY);
        run.record(t -> new TransactionEvent.Writing(t, transaction, value, number, key, source));
        byte[] bytes = WrittenValue.bytes(value, number, (int) (value * 37 % SIZE_MAX));
        Sent record =
                new Sent(
                        value,
                        producer.send(partition, Integer.toString(key).getBytes(UTF_8), bytes)
                                .whenComplete((offset, error) -> onOutcome(value, offset, error)));
        sent.add(record);
        return record;
    }

    private void onOutcome(long value, @Nullable Long offset, @Nullable Throwable failure) {
        if (offset != null) {
            run.record(t -> new TransactionEvent.Stored(t, value, offset));
            return;
        }
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RejectedException error) {
            run.recordError(id, error);
            if (error.definite()) {
                run.record(t -> new TransactionEvent.Rejected(t, value));
            }
        }
    }

    /** Waits for the transaction's records, and returns whether all were acknowledged. */
    public boolean flush() {
        try {
            CompletableFuture.allOf(
                            sent.stream().map(Sent::offset).toArray(CompletableFuture<?>[]::new))
                    .get(FLUSH_MAX.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException failed) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns whether the group has accepted them. */
    boolean sendOffsets(Map<TopicPartition, Long> offsets, Membership membership) {
        offsets.forEach((partition, offset) -> {
            int number = run.topics().number(partition);
            run.record(t -> new TransactionEvent.SendingOffset(t, transaction, number, offset));
        });
        try {
            producer.sendOffsets(offsets, membership);
        } catch (RejectedException error) {
            run.recordError(id, error);
            return false;
        }
        run.record(t -> new TransactionEvent.OffsetsAccepted(t, transaction));
        return true;
    }

    /** Returns whether the commit succeeded. If not, it may still have taken effect. */
    public boolean commit() {
        return end(true);
    }

    /** Returns whether the abort succeeded, after which the instance may go on. */
    public boolean abort() {
        return end(false);
    }

    private boolean end(boolean commit) {
        try {
            repeatAfterTimeouts(() -> requestEnd(commit));
            return true;
        } catch (RejectedException alreadyRecorded) {
            return false;
        }
    }

    private void requestEnd(boolean commit) {
        run.record(t -> new TransactionEvent.Ending(t, transaction, commit));
        try {
            if (commit) {
                producer.commit();
            } else {
                producer.abort();
            }
        } catch (RejectedException error) {
            recordEnd(commit, error.definite() ? Result.REJECTED : Result.UNKNOWN);
            throw error;
        }
        recordEnd(commit, Result.OK);
    }

    private void recordEnd(boolean commit, Result result) {
        run.record(t -> new TransactionEvent.Ended(t, transaction, commit, result));
    }

    private void repeatAfterTimeouts(Runnable call) {
        for (int attempt = 1; ; attempt++) {
            try {
                call.run();
                return;
            } catch (RejectedException error) {
                run.recordError(id, error);
                if (error.code() != ErrorCode.DEADLINE_EXCEEDED || attempt == ATTEMPTS_MAX) {
                    throw error;
                }
            }
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
