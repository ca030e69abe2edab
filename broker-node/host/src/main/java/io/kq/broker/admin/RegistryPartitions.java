package io.kq.broker.admin;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.log.PartitionLog;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The partitions of a registry, as meters want to know them. */
record RegistryPartitions(PartitionRegistry registry) implements HostedPartitions {

    private Optional<PartitionLeader> leader(TopicIdPartition partition) {
        try {
            return Optional.of(registry.leaderOf(partition));
        } catch (RejectedException notLedHere) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Map<Integer, Long>> lags(TopicIdPartition partition) {
        return leader(partition).map(PartitionLeader::lags);
    }

    @Override
    public OptionalLong readableEnd(TopicIdPartition partition) {
        return leader(partition).stream()
                .mapToLong(leader -> leader.reads().recordsEnd())
                .filter(end -> end >= 0)
                .findFirst();
    }

    @Override
    public OptionalLong highWatermark(TopicIdPartition partition) {
        return leader(partition).stream()
                .filter(leader -> leader.reads().recordsEnd() >= 0)
                .mapToLong(leader -> leader.reads().committedWatermarks().highWatermark())
                .findFirst();
    }

    @Override
    public long logStartOffset(TopicIdPartition partition) {
        return registry.logOf(partition).map(PartitionLog::logStartOffset).orElse(0L);
    }

    @Override
    public long stableLag(TopicIdPartition partition) {
        return leader(partition)
                .map(leader -> leader.reads().committedWatermarks())
                .map(marks -> marks.highWatermark() - marks.lastStableOffset())
                .orElse(0L);
    }

    @Override
    public OptionalLong timestampMillis(TopicIdPartition partition, long offset) {
        Optional<LeaderLog> log = leader(partition).map(PartitionLeader::reads);
        if (log.isEmpty() || !log.get().isHot(offset)) {
            return OptionalLong.empty();
        }
        try (LogSlice slice = log.get().read(offset, 1)) {
            if (slice.sizeBytes() < RecordBatchHeader.SIZE_BYTES) {
                return OptionalLong.empty();
            }
            ByteBuffer header = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
            slice.read(0, header);
            RecordBatchHeader batch = RecordBatchHeader.read(header, 0);
            // A delete horizon takes the place of the first timestamp.
            return OptionalLong.of(
                    batch.deleteHorizonMillis().isPresent()
                            ? batch.maxTimestamp()
                            : batch.baseTimestamp());
        } catch (IOException | RejectedException gone) {
            return OptionalLong.empty();
        }
    }

    @Override
    public long sizeBytes(TopicIdPartition partition) {
        return registry.logOf(partition).map(PartitionLog::sizeBytes).orElse(0L);
    }
}
