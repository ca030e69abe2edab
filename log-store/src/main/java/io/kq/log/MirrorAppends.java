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

    /** Appends the first of the source's batches, and those that fit in the same write. */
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
     * The outcome of a marker that must not be written; empty if it may be. A coordinator's marker
     * succeeds: its producer's batches were rejected, and it would retry forever.
     *
     * @throws RejectedException INVALID_TXN_STATE for any other: the source ends its own
     *     transactions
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
