package io.kq.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.StampedBatch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Optional;

/**
 * The rules for a leader's appends to a mirror topic. A locally written record would take an offset
 * that belongs to a record of the source. Runs under the partition's lock.
 */
record MirrorAppends(LogWriter writer, LogContents contents, LogConfig config) {

    /** Rejects a producer's batch while the topic is read-only. */
    static void requireWritable(LogConfig config) {
        if (config.mirror().isPresent() && config.mirror().get().isReadOnly()) {
            throw config.mirror().get().readOnly(ErrorCode.FAILED_PRECONDITION);
        }
    }

    /**
     * Appends batches that were copied from the source cluster and already have their offsets: the
     * first one, and those that fit in the same write. Returns an outcome for each appended batch.
     */
    List<AppendOutcome> copy(List<BatchBytes> batches, int leaderEpoch, long nowMillis) {
        if (config.mirror()
                .filter(topic -> topic.state() == MirroredTopic.State.MIRRORING)
                .isEmpty()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION, "The topic is not being mirrored.");
        }
        Invariant.check(
                batches.get(0).header().leaderEpoch() == leaderEpoch,
                "a copied batch lacks the leader epoch %s",
                leaderEpoch);
        return writer.appendStamped(batches, config, nowMillis).stream()
                .map(StampedBatch::header)
                .map(header -> new AppendOutcome(header.baseOffset(), header.nextOffset(), false))
                .toList();
    }

    /**
     * Decides whether a transaction marker must be skipped because the topic is a read-only mirror.
     * A marker from a transaction coordinator is reported as successful without being written: its
     * producer's batches were rejected, and the coordinator would retry an error forever.
     *
     * @return the outcome to report for a skipped marker, or empty if the marker may be written
     * @throws RejectedException INVALID_TXN_STATE for a marker of any other origin, unless the
     *     topic is failing over, because the source cluster ends its own transactions
     */
    Optional<AppendOutcome> skipMarker(AppendOrigin origin) {
        MirroredTopic topic = config.mirror().orElse(null);
        if (topic == null || !topic.isReadOnly()) {
            return Optional.empty();
        }
        if (origin instanceof AppendOrigin.Coordinator) {
            long end = contents.tail().endOffset();
            return Optional.of(new AppendOutcome(end, end, true));
        }
        if (topic.state() == MirroredTopic.State.FAILING_OVER) {
            return Optional.empty();
        }
        throw topic.readOnly(ErrorCode.INVALID_TXN_STATE);
    }
}
