package io.kq.log;

import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.io.LogFile;
import io.kq.log.io.LogFiles;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the records of {@link io.kq.log.layout.DisplacedName displaced segments} to the end of
 * their log. A displaced segment is a file that recovery took out of the log because other records
 * were written at its offsets. Its records get new offsets, so the offsets that consumers have
 * committed stay valid.
 *
 * <p>Call this only for the sole replica of a partition that is not compacted, when it becomes
 * leader. With several replicas each would append its own copy, and in a compacted log an old value
 * would supersede a newer one.
 */
public final class DisplacedRecords {

    private static final Logger LOG = LoggerFactory.getLogger(DisplacedRecords.class);
    private static final LogFiles FILES = LogFiles.onDisk();

    private DisplacedRecords() {}

    /**
     * Restores all displaced segments of the log, and blocks if there are any. Each file is deleted
     * once its records are durable in the log. After a failure or crash before that, the next call
     * appends them again.
     */
    public static void restore(PartitionLog log, int leaderEpoch, long nowMillis) {
        for (Path file : log.recovery().displaced()) {
            if (!Files.exists(file)) {
                continue;
            }
            try {
                long firstOffset = log.logEndOffset();
                boolean whole = append(file, log, leaderEpoch, nowMillis);
                log.flush();
                if (whole) {
                    FILES.deleteDurably(file);
                } else {
                    keepDamaged(file);
                }
                LOG.info(
                        "Restored displaced records file={} fromOffset={} toOffset={}",
                        file,
                        firstOffset,
                        log.logEndOffset());
            } catch (IOException | RejectedException e) {
                LOG.warn("Could not restore displaced records file={}", file, e);
                return;
            }
        }
    }

    /** Keeps a damaged file, because it is the only copy of any intact batches after the damage. */
    private static void keepDamaged(Path file) throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + ".damaged");
        FILES.rename(file, kept);
        FILES.syncDirectory(Objects.requireNonNull(file.getParent()));
        LOG.warn("Kept a displaced segment that could be read only in part file={}", kept);
    }

    /**
     * Appends the file's missing batches, up to the first damaged one. Returns true if the whole
     * file was intact.
     */
    private static boolean append(Path path, PartitionLog log, int leaderEpoch, long nowMillis)
            throws IOException {
        try (LogFile file = FILES.openReadOnly(path)) {
            BatchScanner scanner =
                    new BatchScanner(
                            file,
                            0,
                            Files.size(path),
                            BatchRules.ANY_OFFSET,
                            -1,
                            BatchScanner.LONG_READ_BYTES);
            while (scanner.next()) {
                if (!scanner.crcMatches()) {
                    return false;
                }
                if (isMissing(scanner.header(), log)) {
                    ByteBuffer batch = ByteBuffer.allocate(scanner.header().sizeBytes());
                    file.read(batch, scanner.position());
                    restamp(batch.flip(), log.logEndOffset(), leaderEpoch);
                    log.appendAsFollower(List.of(BatchBytes.of(batch)), nowMillis);
                }
            }
            return scanner.problem() == null;
        }
    }

    /**
     * Whether a batch must be restored: it is neither below the log start nor already in the log.
     * Offset and leader epoch identify a batch.
     */
    private static boolean isMissing(RecordBatchHeader header, PartitionLog log) {
        EpochEnd epoch = log.endOffsetForEpoch(header.leaderEpoch());
        return header.nextOffset() > log.logStartOffset()
                && !(epoch.leaderEpoch() == header.leaderEpoch()
                        && epoch.endOffset() >= header.nextOffset());
    }

    /**
     * Assigns the new offset and epoch, and clears the producer, whose sequence would go backwards.
     */
    private static void restamp(ByteBuffer batch, long baseOffset, int leaderEpoch) {
        batch.putLong(RecordBatchHeader.BASE_OFFSET_POSITION, baseOffset)
                .putInt(RecordBatchHeader.LEADER_EPOCH_POSITION, leaderEpoch)
                .putLong(RecordBatchHeader.PRODUCER_ID_POSITION, RecordBatchHeader.NO_PRODUCER_ID)
                .putShort(
                        RecordBatchHeader.PRODUCER_EPOCH_POSITION,
                        RecordBatchHeader.NO_PRODUCER_EPOCH)
                .putInt(RecordBatchHeader.BASE_SEQUENCE_POSITION, RecordBatchHeader.NO_SEQUENCE);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(RecordBatchHeader.ATTRIBUTES_POSITION));
        batch.putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue());
    }
}
