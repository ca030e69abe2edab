package io.kq.broker.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.Offer;
import io.kq.broker.schema.core.Restoration;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.codec.RegistryRecordCodec;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The registry's log at the partition leader on this node. The leader's epoch is the fence. */
public final class PartitionRegistryLog implements RegistryLog {

    /** Of a page and of a batch, unless one record is larger. */
    private static final int BYTES_MAX = 512 << 10;

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

    private final PartitionLeader leader;
    private final int uncleanElectionEpoch;
    private final Clock clock;

    /** {@code uncleanElectionEpoch}: that of the partition's last unclean election; 0: none. */
    public PartitionRegistryLog(PartitionLeader leader, int uncleanElectionEpoch, Clock clock) {
        this.leader = leader;
        this.uncleanElectionEpoch = uncleanElectionEpoch;
        this.clock = clock;
    }

    @Override
    public LogPage read(LogPosition from) {
        LeaderLog log = leader.reads();
        log.checkNotSuperseded();
        // A leader that does not know the reader's epoch is the stale one.
        boolean sameTopic = from.topicId().equals(leader.topicId());
        log.checkKnows(sameTopic ? from.lastEpoch() : -1);
        long end = log.latestOffset();
        boolean restarted =
                !sameTopic
                        || from.offset() > log.logEndOffset()
                        || log.divergence(from.offset(), from.lastEpoch()).isPresent();
        LogPosition start =
                restarted ? new LogPosition(leader.topicId(), log.logStartOffset(), -1) : from;
        if (start.offset() >= end) {
            return new LogPage(List.of(), start, restarted, true);
        }
        try (LogSlice slice = log.read(start.offset(), BYTES_MAX)) {
            ByteBuffer batches = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, batches);
            batches.clear();
            List<RegistryRecord> records = new ArrayList<>();
            int lastEpoch = start.lastEpoch();
            while (batches.hasRemaining()) {
                RecordReader reader =
                        RecordReader.openNext(batches, MessageLimits.MESSAGE_BYTES_MAX);
                lastEpoch = reader.header().leaderEpoch();
                while (reader.advance()) {
                    if (reader.offset() >= start.offset() && !reader.isControl()) {
                        records.add(RegistryRecordCodec.parse(requireNonNull(reader.value())));
                    }
                }
            }
            long next = slice.sizeBytes() == 0 ? end : slice.nextOffset();
            // Compaction may have removed a record for one that was committed after `end` was read.
            return new LogPage(
                    records,
                    new LogPosition(leader.topicId(), next, lastEpoch),
                    restarted,
                    next >= log.latestOffset());
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "The schema registry's topic cannot be read: " + e.getMessage());
        }
    }

    @Override
    public boolean mayHaveLostRecords(LogPosition end) {
        return Restoration.followsLoss(end.lastEpoch(), leader.leaderEpoch(), uncleanElectionEpoch);
    }

    @Override
    public int append(LogPosition expectedEnd, List<RegistryRecord> records) {
        if (!expectedEnd.topicId().equals(leader.topicId())
                || expectedEnd.offset() != leader.reads().logEndOffset()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY,
                    "an earlier change of the schema registry is not committed yet");
        }
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        for (RegistryRecord record : records) {
            byte[] value = RegistryRecordCodec.toBytes(record);
            if (!batch.isEmpty() && batch.sizeBytes() + value.length > BYTES_MAX) {
                break;
            }
            batch.append(clock.epochMillis(), record.key().getBytes(UTF_8), value);
        }
        Commit commit = new Commit();
        BatchBytes bytes =
                leader.validator()
                        .validate(
                                BatchBytes.of(batch.build(CompressionCodec.NONE)),
                                clock.epochMillis());
        Turn turn = new Turn(clock);
        turn.begin();
        try {
            leader.append(
                    List.of(new Offer(bytes, Acks.ALL, COMMIT_TIMEOUT.toNanos(), commit)), turn);
        } finally {
            turn.end();
        }
        commit.outcome
                .join()
                .ifPresent(
                        rejection -> {
                            throw rejection.indefinite();
                        });
        return batch.recordCount();
    }

    private static final class Commit implements AckListener {
        final CompletableFuture<Optional<RejectedException>> outcome = new CompletableFuture<>();

        @Override
        public void onAcknowledged(AppendOutcome appended, long logStartOffset) {
            outcome.complete(Optional.empty());
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            outcome.complete(Optional.of(reason));
        }

        @Override
        public void onTurnEnd() {}
    }
}
