package io.kq.broker.statelog;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A partition at its leader on this node, during one leader epoch. The epoch fences the writer: an
 * append is committed only if no later leader exists. Any thread.
 */
public record StateLog(PartitionLeader leader, Clock clock) {

    /** Of a page, unless one batch is larger. */
    public static final int PAGE_BYTES_MAX = 512 << 10;

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Whole batches, which belong to the receiver.
     *
     * @param nextOffset where the next page starts
     */
    public record Page(ByteBuffer batches, long nextOffset) {}

    /** Committed batches from {@code offset} on, which is below {@code endOffset}. Blocking. */
    public Page read(long offset, long endOffset) {
        return copied(leader.reads().read(offset, PAGE_BYTES_MAX), endOffset);
    }

    /**
     * Passes each record's key and value on, up to the end of the log. Blocking. The last ones may
     * not be committed yet, but they are as soon as a later {@link #append} is.
     */
    public void replay(BiConsumer<byte[], byte @Nullable []> target) {
        LeaderLog log = leader.reads();
        long end = log.logEndOffset();
        for (long offset = log.logStartOffset(); offset < end; ) {
            Page page = copied(log.readForReplica(offset, PAGE_BYTES_MAX), end);
            while (page.batches().hasRemaining()) {
                RecordReader reader =
                        RecordReader.openNext(page.batches(), MessageLimits.MESSAGE_BYTES_MAX);
                while (reader.advance()) {
                    target.accept(requireNonNull(reader.key()), reader.value());
                }
            }
            offset = page.nextOffset();
        }
    }

    private Page copied(LogSlice read, long endOffset) {
        try (LogSlice slice = read) {
            ByteBuffer batches = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, batches);
            return new Page(
                    batches.clear(), slice.sizeBytes() == 0 ? endOffset : slice.nextOffset());
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    leader.partition() + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * Appends one batch, which the log may modify.
     *
     * @return completes when the batch is committed; fails if that is not known
     * @throws RejectedException definite if nothing was appended
     */
    public CompletableFuture<Void> append(ByteBuffer batch) {
        BatchBytes valid = leader.validator().validate(BatchBytes.of(batch), clock.epochMillis());
        Commit commit = new Commit(new CompletableFuture<>());
        Turn turn = new Turn(clock);
        turn.begin();
        try {
            leader.append(
                    List.of(new PendingAppend(valid, Acks.ALL, COMMIT_TIMEOUT.toNanos(), commit)),
                    turn);
        } finally {
            turn.end();
        }
        return commit.result();
    }

    private record Commit(CompletableFuture<Void> result) implements AckListener {

        @Override
        public void onAcknowledged(AppendOutcome appended, long logStartOffset) {
            result.complete(null);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            result.completeExceptionally(reason);
        }

        @Override
        public void onTurnEnd() {}
    }
}
