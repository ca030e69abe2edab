package io.kq.log;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.DirtyRange;
import io.kq.log.producer.ProducerState;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.RecoveryReport;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The log of one partition replica: record batches at consecutive offsets, like Kafka's {@code
 * UnifiedLog}. It does not track the high watermark, so callers pass that as an upper bound.
 *
 * <p>The caller must hold the partition's lock for {@link #append}, {@link #appendAsFollower},
 * {@link #beginAt} and {@link #truncateTo}. All other methods may be called on any thread,
 * concurrently with appends.
 */
public interface PartitionLog {

    TopicIdPartition partition();

    /** The offset of the first record in the local log. Tiered storage may have earlier ones. */
    long logStartOffset();

    /** The offset that the next record will get. */
    long logEndOffset();

    /** The leader epoch of the last batch, or -1 if there is none. */
    int lastLeaderEpoch();

    /** The total size of the segments. */
    long sizeBytes();

    /**
     * The bytes from {@code offset} to the end, to within the spacing of the index. Blocking.
     *
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT
     */
    long bytesFrom(long offset);

    /** What recovery found and did when this log was opened. */
    RecoveryReport recovery();

    /**
     * The corruption that was found since the log was opened, if any. A corrupt log rejects
     * appends, and after a restart it does not open until it is fetched again. Its intact batches
     * stay readable.
     */
    Optional<Damage> damage();

    /**
     * Whether appends are accepted: the log is open and intact, and its directory is writable.
     * Never blocks.
     */
    boolean isWritable();

    /**
     * Starts a scan for corruption, which the background scrubber drives, from the segment that
     * contains this offset.
     */
    LogScan scan(long fromOffset);

    /** The circuit breaker that takes the replica out of service after a bug. */
    LogBreaker breaker();

    /** Applies new settings, from the next append on. */
    void configure(LogConfig config);

    /** The log's transaction markers, last stable offset and aborted transactions. */
    TransactionLog transactions();

    /**
     * The saved record of how far this log is known to match its leaders' logs, which elections
     * use.
     */
    LogHistory history();

    /** The operations for tiered storage. */
    LogTiering tiering();

    /**
     * Returns a validator that checks and rewrites batches according to the current settings,
     * before they are appended.
     */
    BatchValidator validator();

    /**
     * Appends a batch as leader. It checks the structure, CRC, size and producer sequence, assigns
     * the offset and leader epoch, and writes the batch to the active segment. A retry of one of
     * the producer's last five batches returns the original offsets and writes nothing. On return
     * the batch is in the page cache; {@link #whenDurable} waits until it is on disk.
     *
     * @param batch needs to stay valid only during the call
     * @param nowMillis the wall clock, for time-based rolling and producer expiry
     * @throws io.kq.protocol.RejectedException CORRUPT_BATCH, MESSAGE_TOO_LARGE,
     *     UNSUPPORTED_COMPRESSION, OUT_OF_ORDER_SEQUENCE, FENCED_PRODUCER_EPOCH,
     *     FENCED_LEADER_EPOCH, INVALID_TXN_STATE, INVALID_ARGUMENT, DISK_FULL, STORAGE_FAULT;
     *     nothing was appended
     */
    default AppendOutcome append(BatchBytes batch, int leaderEpoch, long nowMillis) {
        return appendRun(List.of(batch), leaderEpoch, nowMillis).get(0);
    }

    /**
     * Appends the first batch as {@link #append} does, and with it the following valid batches of
     * the same producer that fit into the same write.
     *
     * @return one outcome for each appended batch, at least one. The caller submits the rest again.
     * @throws io.kq.protocol.RejectedException as {@link #append}, for the first batch; nothing was
     *     appended. If a write of several batches failed, the error is indefinite (the outcome is
     *     unknown): any of them may be in the log after a crash.
     */
    List<AppendOutcome> appendRun(List<BatchBytes> batches, int leaderEpoch, long nowMillis);

    /**
     * Appends batches from the leader unchanged, in as few writes as possible. Producer sequences
     * are recorded but not checked. A placeholder, which covers offsets whose records compaction
     * has removed, may start before the log end: only its remainder is appended.
     *
     * @param batches need to stay valid only during the call
     * @throws io.kq.protocol.RejectedException CORRUPT_BATCH, OFFSET_OUT_OF_RANGE if a batch does
     *     not start at the log end, or FENCED_LEADER_EPOCH if its epoch is older than the last
     *     batch's; the batches before it were appended. After DISK_FULL or STORAGE_FAULT, the log
     *     end offset shows which were. INVALID_TXN_STATE if the leader has removed a marker that
     *     this log may need.
     */
    void appendAsFollower(List<BatchBytes> batches, long nowMillis);

    /** The settings in effect. */
    LogConfig config();

    /** Whether compaction may have left batches without records in this log. Never blocks. */
    default boolean mayBeCompacted() {
        return config().compacted();
    }

    /**
     * The state of the mirror that copies, or has copied, this topic from another cluster. It
     * decides which appends are accepted. Empty if the topic was never mirrored.
     */
    default Optional<MirroredTopic> mirror() {
        return config().mirror();
    }

    /**
     * Restarts an empty log at a later offset, for a follower whose leader has no earlier records.
     * The change is durable on return, and atomic in a crash. Blocking.
     *
     * @throws io.kq.protocol.RejectedException OFFSET_OUT_OF_RANGE if the log is not empty, or ends
     *     after that offset; STORAGE_FAULT, DISK_FULL
     */
    void beginAt(long startOffset);

    /**
     * Returns whole batches, from the one that contains {@code fromOffset}. They total at most
     * {@code maxBytes}, unless the first alone is larger, and none ends after {@code upperBound}.
     * The slice is empty if {@code fromOffset >= upperBound}, and may stop short of the limits, for
     * example at the end of a segment. May block on files unless {@link #isHot}.
     *
     * @param upperBound exclusive: the high watermark for consumers, the log end offset for
     *     followers
     * @throws io.kq.protocol.RejectedException OFFSET_OUT_OF_RANGE (metadata log_start, log_end),
     *     STORAGE_FAULT
     */
    LogSlice read(long fromOffset, long upperBound, int maxBytes);

    /**
     * Whether a {@link #read} from this offset is expected to need only memory and the page cache,
     * because the offset was appended recently or is at the log end. Never blocks.
     */
    boolean isHot(long fromOffset);

    /**
     * Finds the first record, not just its batch, below {@code upperBound} whose timestamp is at
     * least {@code timestampMillis}. Blocking.
     */
    Optional<TimestampAndOffset> findByTimestamp(long timestampMillis, long upperBound);

    /**
     * The first record with the largest timestamp below {@code upperBound} (KIP-734); empty if no
     * record has a timestamp. Blocking.
     */
    Optional<TimestampAndOffset> findMaxTimestamp(long upperBound);

    /** The leader epoch of the last batch that starts at or before the offset, or -1. Blocking. */
    int leaderEpochAt(long offset);

    /**
     * The largest timestamp of the batch that contains the offset, or -1 if the offset is not in
     * the log. Blocking.
     */
    long batchTimestampAt(long offset);

    /** A copy of the state of each idempotent producer that has not expired, by producer id. */
    Map<Long, ProducerState> producers();

    /** Whether the batch is a producer's retry of one that the log already has. */
    boolean hasBatch(RecordBatchHeader header);

    /**
     * Finds the largest leader epoch in this log that is at most {@code leaderEpoch}, and its end
     * offset, for truncation by epoch (KIP-101, KIP-279). If all epochs here are larger, returns
     * epoch -1 and the log start offset.
     */
    EpochEnd endOffsetForEpoch(int leaderEpoch);

    /**
     * Removes all records from {@code endOffset} on, which must be the start of a batch. Does
     * nothing at or beyond the log end. If the offset is inside a placeholder batch, the whole
     * placeholder is removed, and a log start offset inside it moves back to its start. Blocking.
     *
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT; INVALID_ARGUMENT if the offset is
     *     inside any other batch
     */
    void truncateTo(long endOffset);

    /**
     * Applies retention: deletes the oldest segments that {@code policy} allows, and advances the
     * log start offset. A segment is deleted only once a producer snapshot exists at the start of
     * the next one. The change is atomic in a crash. Blocking; appends continue.
     *
     * @param upperBound the high watermark; nothing above it is deleted
     * @param nowMillis the wall clock
     * @return the log start offset
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT, DISK_FULL: the log start did not move
     */
    long retain(RetentionPolicy policy, long upperBound, long nowMillis);

    /**
     * Durably advances the log start offset to {@code beforeOffset}, and deletes the segments
     * entirely below it. Does nothing if the log already starts there or later. Blocking; appends
     * continue.
     *
     * @param beforeOffset the caller ensures that it is at most the high watermark
     * @return the log start offset
     * @throws io.kq.protocol.RejectedException OFFSET_OUT_OF_RANGE above the log end;
     *     STORAGE_FAULT, DISK_FULL: the log start did not move
     */
    long deleteRecords(long beforeOffset);

    /**
     * Returns the range that {@link #compact} would clean now, or empty if no pass is due. May read
     * files if the policy depends on record timestamps.
     *
     * @param upperBound the high watermark
     * @param nowMillis the wall clock
     */
    Optional<DirtyRange> dirtyRange(CompactionPolicy policy, long upperBound, long nowMillis);

    /**
     * Compacts the sealed segments. It removes superseded records, aborted records, and expired
     * tombstones and markers. Offsets, order, leader epochs and producer state are preserved, and
     * empty placeholder batches cover the offsets that have no records left. Each segment is
     * replaced atomically, also in a crash.
     *
     * <p>Blocks for as long as the throttle requires; appends continue. A second call waits for the
     * running pass.
     *
     * @param upperBound the high watermark; only records below its last stable offset are
     *     considered
     * @param nowMillis the wall clock
     * @return what the pass did, or empty if none was due
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT; DISK_FULL if there is no room for new
     *     segments beside those that they replace
     */
    Optional<CompactionReport> compact(
            CompactionPolicy policy, CompactionResources means, long upperBound, long nowMillis);

    /**
     * The offset below which all records are synced, and survive a power loss. It never exceeds the
     * log end offset. The store's own threads advance it.
     */
    long durableEndOffset();

    /**
     * Returns a future that completes when {@link #durableEndOffset} has reached {@code endOffset}:
     * at once, or on the thread that syncs, normally the store's flusher. Concurrent waiters share
     * one fsync. Never blocks.
     *
     * <p>The future fails with an indefinite {@link io.kq.protocol.RejectedException} if the fsync
     * failed or the log was deleted, so the records may or may not survive. A failed fsync gives
     * STORAGE_FAULT, and the directory accepts no more writes. The future also fails if the log is,
     * or has just been, truncated below {@code endOffset}.
     */
    CompletableFuture<Void> whenDurable(long endOffset);

    /** Makes everything appended so far durable. Blocking. */
    void flush();

    /**
     * The result of appending one batch.
     *
     * @param baseOffset the offset of its first record
     * @param nextOffset the offset after its last record
     * @param duplicate whether it had been appended before, so that nothing was written
     * @param appendTimeMillis the log append time of its records; -1 for create times and for a
     *     duplicate
     */
    record AppendOutcome(
            long baseOffset, long nextOffset, boolean duplicate, long appendTimeMillis) {

        /** An outcome without an append time. */
        public AppendOutcome(long baseOffset, long nextOffset, boolean duplicate) {
            this(baseOffset, nextOffset, duplicate, -1);
        }
    }

    /** A record's timestamp and offset. */
    record TimestampAndOffset(long timestampMillis, long offset) {}

    /**
     * The end of a leader epoch.
     *
     * @param leaderEpoch -1 if there is none
     * @param endOffset exclusive
     */
    record EpochEnd(int leaderEpoch, long endOffset) {}
}
