package io.kq.broker.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.schema.core.Restoration;
import io.kq.broker.statelog.StateLog;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.codec.RegistryRecordCodec;
import io.kq.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The registry's log at the partition leader on this node. The leader's epoch is the fence. */
public final class PartitionRegistryLog implements RegistryLog {

    /** Of a batch, unless one record is larger. */
    private static final int BYTES_MAX = 512 << 10;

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
        StateLog.Page page = new StateLog(leader, clock).read(start.offset(), end);
        ByteBuffer batches = page.batches();
        List<RegistryRecord> records = new ArrayList<>();
        int lastEpoch = start.lastEpoch();
        while (batches.hasRemaining()) {
            RecordReader reader = RecordReader.openNext(batches, MessageLimits.MESSAGE_BYTES_MAX);
            lastEpoch = reader.header().leaderEpoch();
            while (reader.advance()) {
                if (reader.offset() >= start.offset() && !reader.isControl()) {
                    records.add(RegistryRecordCodec.parse(requireNonNull(reader.value())));
                }
            }
        }
        long next = page.nextOffset();
        // Compaction may have removed a record for one that was committed after `end` was read.
        return new LogPage(
                records,
                new LogPosition(leader.topicId(), next, lastEpoch),
                restarted,
                next >= log.latestOffset());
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
        CompletableFuture<Void> commit =
                new StateLog(leader, clock).append(batch.build(CompressionCodec.NONE));
        try {
            commit.join();
        } catch (CompletionException e) {
            throw ((RejectedException) requireNonNull(e.getCause())).indefinite();
        }
        return batch.recordCount();
    }
}
