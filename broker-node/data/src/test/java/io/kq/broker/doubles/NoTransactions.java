package io.kq.broker.doubles;

import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.TransactionLog;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.List;
import java.util.Map;

/** The transactions of a {@link MemoryLog}, which has none. Tests of them use a log on disk. */
record NoTransactions(PartitionLog log) implements TransactionLog {
    @Override
    public boolean needsEnlisting(RecordBatchHeader header) {
        return true;
    }

    @Override
    public boolean detectsStaleConfirmation(long producerId) {
        return false;
    }

    @Override
    public List<AppendOutcome> append(
            List<BatchBytes> batches, AppendOrigin origin, int leaderEpoch, long nowMillis) {
        if (origin instanceof AppendOrigin.Producer) {
            return log.appendRun(batches, leaderEpoch, nowMillis);
        }
        throw new UnsupportedOperationException();
    }

    @Override
    public long lastStableOffset(long highWatermark) {
        return highWatermark;
    }

    @Override
    public LogSlice readCommitted(long fromOffset, long upperBound, int maxBytes) {
        return log.read(fromOffset, upperBound, maxBytes);
    }

    @Override
    public boolean isHot(long fromOffset) {
        return log.isHot(fromOffset);
    }

    @Override
    public Map<Long, Long> openTransactions() {
        return Map.of();
    }

    @Override
    public long withoutLastMarkers(long endOffset) {
        return endOffset;
    }
}
