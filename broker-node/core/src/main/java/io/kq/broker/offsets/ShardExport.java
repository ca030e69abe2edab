package io.kq.broker.offsets;

import io.kq.broker.request.Retries;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one partition of the offsets topic equal to its shard, while this node coordinates that.
 *
 * <p>It first reads the partition and writes what differs, and then writes each change. Every
 * append names the end offset that it expects. So a retry cannot duplicate records, and after
 * another writer or a loss of records the export begins again. Commits never wait for it. Loop
 * thread only, except {@link #onApplied}.
 */
final class ShardExport {

    private static final Logger LOG = LoggerFactory.getLogger(ShardExport.class);

    private static final int BATCH_BYTES = 512 << 10;

    /** Further changes are merged, so that only the last commit of a partition is written. */
    private static final int STEPS_MAX = 64;

    /** A step that changes more groups compares all. */
    private static final int STEP_GROUPS_MAX = 10_000;

    private static final Duration RETRY = Duration.ofMillis(500);

    /** How often an idle export compares the end offset. */
    private static final Duration CHECK = Duration.ofSeconds(10);

    /** What the exports of a node share. */
    record Environment(
            int nodeId,
            OffsetsLog log,
            Function<UUID, Optional<String>> topicNames,
            EventLoop loop,
            Clock clock) {}

    /**
     * The shard after some batches.
     *
     * @param afterSequence the batch that precedes them
     * @param groupIds the groups that they changed; null: any
     */
    private record Step(long afterSequence, ShardImage image, @Nullable Set<String> groupIds) {}

    private final int shard;
    private final Supplier<ShardImage> committed;
    private final Environment environment;

    /** Oldest first. Guarded by itself. */
    private final Deque<Step> steps = new ArrayDeque<>();

    private ShardDiff diff;

    /** What the log has after {@link #unsent} and {@link #pending}; null: it must be read. */
    private @Nullable ShardImage exported;

    private Iterator<OffsetsRecord> pending = Collections.emptyIterator();

    /** The batch that is not acknowledged yet. */
    private byte @Nullable [] unsent;

    private long endOffset;
    private long checkedNanos;

    /** A call or the delay before its retry is in progress. */
    private boolean busy;

    private boolean failing;
    private boolean closed;

    ShardExport(int shard, Supplier<ShardImage> committed, Environment environment) {
        this.shard = shard;
        this.committed = committed;
        this.environment = environment;
        this.diff = new ShardDiff(environment.topicNames());
    }

    /** The shard has applied a batch. Any thread. */
    void onApplied(ShardBatch batch) {
        ShardImage image = committed.get();
        Set<String> groupIds = new HashSet<>();
        batch.records().stream()
                .filter(record -> !(record instanceof TransactionRecord))
                .forEach(record -> groupIds.add(record.groupId()));
        Step step =
                new Step(
                        batch.batchSequence() - 1,
                        image,
                        image.lastBatchSequence() == batch.batchSequence() ? groupIds : null);
        boolean wasIdle;
        synchronized (steps) {
            wasIdle = steps.isEmpty();
            steps.add(steps.size() < STEPS_MAX ? step : merged(steps.removeLast(), step));
        }
        if (wasIdle) {
            environment.loop().submit(this::advance);
        }
    }

    private static Step merged(Step first, Step second) {
        Set<String> groupIds = first.groupIds();
        if (groupIds == null
                || second.groupIds() == null
                || groupIds.size() > STEP_GROUPS_MAX
                || first.image().lastBatchSequence() != second.afterSequence()) {
            return new Step(first.afterSequence(), second.image(), null);
        }
        groupIds.addAll(second.groupIds());
        return new Step(first.afterSequence(), second.image(), groupIds);
    }

    /** Call it regularly. */
    void tick() {
        if (exported != null) {
            catchUp(exported);
        }
        advance();
    }

    /** Starts the next call, if one is due. */
    private void advance() {
        if (busy || closed) {
            return;
        }
        if (exported == null) {
            read(new PublishedRecords(), 0);
            return;
        }
        byte[] batch = unsent == null ? nextBatch(exported) : unsent;
        long nowNanos = environment.clock().nanoTime();
        if (batch.length == 0 && nowNanos - checkedNanos < CHECK.toNanos()) {
            return;
        }
        unsent = batch;
        call(
                environment.log().append(shard, environment.nodeId(), endOffset, batch),
                this::onAppended);
    }

    private void onAppended(long nextOffset) {
        endOffset = nextOffset;
        unsent = null;
        long nowNanos = environment.clock().nanoTime();
        if (nowNanos - checkedNanos >= CHECK.toNanos()) {
            checkedNanos = nowNanos;

            if (diff.isStale()) {
                restart();
            }
        }
        advance();
    }

    private void read(PublishedRecords published, long offset) {
        call(
                environment.log().read(shard, offset),
                page -> {
                    published.add(page.batches());
                    if (!page.last()) {
                        read(published, page.nextOffset());
                        return;
                    }
                    ShardImage image = committed.get();
                    exported = image;
                    endOffset = page.nextOffset();
                    checkedNanos = environment.clock().nanoTime();
                    pending = diff.since(published, image).iterator();
                    advance();
                });
    }

    /**
     * Adds a step for the batches whose outcome the coordinator did not learn, and did not report.
     */
    private void catchUp(ShardImage image) {
        ShardImage newest = committed.get();
        synchronized (steps) {
            if (steps.isEmpty() && newest.lastBatchSequence() > image.lastBatchSequence()) {
                steps.add(new Step(image.lastBatchSequence(), newest, null));
            }
        }
    }

    /** Empty if the log has everything. */
    private byte[] nextBatch(ShardImage from) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        long nowMillis = environment.clock().epochMillis();
        ShardImage image = from;
        while (batch.sizeBytes() < BATCH_BYTES) {
            if (pending.hasNext()) {
                OffsetsRecord record = pending.next();
                batch.append(nowMillis, record.key(), record.value());
                continue;
            }
            Step step = nextStep(image.lastBatchSequence());
            if (step == null) {
                pending = Collections.emptyIterator();
                break;
            }
            Set<String> groupIds =
                    step.afterSequence() <= image.lastBatchSequence() ? step.groupIds() : null;
            pending =
                    (groupIds == null
                                    ? diff.between(image, step.image())
                                    : diff.between(image, step.image(), groupIds.stream()))
                            .iterator();
            image = step.image();
        }
        exported = image;
        return batch.isEmpty() ? new byte[0] : bytes(batch.build(CompressionCodec.NONE));
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** The oldest step that ends after that batch; null if there is none. */
    private @Nullable Step nextStep(long sequence) {
        synchronized (steps) {
            Step step = steps.poll();
            while (step != null && step.image().lastBatchSequence() <= sequence) {
                step = steps.poll();
            }
            return step;
        }
    }

    private <T> void call(CompletableFuture<T> call, Consumer<T> next) {
        busy = true;
        var _ =
                call.whenComplete((result, failure) ->
                        environment.loop().submit(() -> completed(result, failure, next)));
    }

    private <T> void completed(@Nullable T result, @Nullable Throwable failure, Consumer<T> next) {
        if (closed) {
            return;
        }
        if (result == null) {
            onFailed(Objects.requireNonNull(failure));
            return;
        }
        busy = false;
        failing = false;
        try {
            next.accept(result);
        } catch (RejectedException unreadable) {
            restart();
            onFailed(unreadable);
        }
    }

    private void onFailed(Throwable failure) {
        Optional<RejectedException> rejection = Retries.rejection(failure);
        if (rejection.filter(error -> error.code() == ErrorCode.FAILED_PRECONDITION).isPresent()) {
            restart();
        }
        if (!failing) {
            LOG.info(
                    "Failed to write to the offsets topic, retrying partition={} cause={}",
                    shard,
                    rejection.map(RejectedException::getMessage).orElseGet(failure::toString));
        }
        failing = true;
        busy = true;
        environment
                .loop()
                .schedule(
                        RETRY,
                        () -> {
                            busy = false;
                            advance();
                        });
    }

    private void restart() {
        diff = new ShardDiff(environment.topicNames());
        exported = null;
        pending = Collections.emptyIterator();
        unsent = null;
    }

    /** Starts no more calls. */
    void close() {
        closed = true;
    }
}
