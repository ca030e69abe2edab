package io.kq.broker.tiering;

import io.kq.broker.partition.CopyTarget;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Bugs;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a partition's backup into the log of an elected replica, piece by piece. Blocking. */
final class BackupDownload {

    private static final Logger LOG = LoggerFactory.getLogger(BackupDownload.class);

    /** Of one request, unless one block is larger. */
    private static final int PIECE_BYTES = 4 << 20;

    /** A replica that is deleted meanwhile never appends. */
    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(10);

    private final StoredTier stored;
    private final TierPointer pointer;
    private @Nullable Manifest manifest;
    private boolean rebuilt;
    private @Nullable FoundObject current;
    private volatile Optional<String> error = Optional.empty();

    BackupDownload(StoredTier stored, TierPointer pointer) {
        this.stored = stored;
        this.pointer = pointer;
    }

    TierPointer pointer() {
        return pointer;
    }

    /** Why the last step failed. Any thread. */
    Optional<String> error() {
        return error;
    }

    /**
     * Restarts the log or appends one piece. It waits for the append, so the threads bound the
     * heap.
     *
     * @param acceptsLoss whether to skip what is missing or damaged
     * @throws RejectedException STORAGE_FAULT: it did neither
     */
    synchronized void step(CopyTarget target, boolean acceptsLoss, long nowMillis) {
        try {
            LogEnds log = target.ends();
            boolean resumes = target.mayResume() && isPrefix(log);
            List<BatchBytes> batches =
                    read(resumes ? log.endOffset() : pointer.startOffset(), acceptsLoss);
            long base = batches.get(0).header().baseOffset();
            if (resumes || (log.startOffset() == base && log.endOffset() == base)) {
                target.append(batches, nowMillis)
                        .get(APPEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } else {
                target.restartAt(base);
            }
            error = Optional.empty();
        } catch (ObjectStoreException | DamagedObjectException e) {
            error = Optional.of(String.valueOf(e.getMessage()));
            throw new RejectedException(ErrorCode.STORAGE_FAULT, String.valueOf(e.getMessage()));
        } catch (ExecutionException e) {
            Bugs.reportIfBug("Failed to append downloaded records", e);
            error = Optional.ofNullable(e.getCause()).map(Throwable::getMessage);
        } catch (TimeoutException e) {
            error = Optional.of("the disk is slow");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Equal epochs at one offset prove equal histories up to it. A log that a deletion has emptied
     * goes on too, so that the deleted records do not return.
     */
    private boolean isPrefix(LogEnds log) throws ObjectStoreException {
        long end = log.endOffset();
        return end > pointer.startOffset()
                && end < pointer.endOffset()
                && (log.startOffset() == end
                        ? !log.mark().startInferred()
                        : epochAt(end - 1) == log.lastEpoch());
    }

    private int epochAt(long offset) throws ObjectStoreException {
        return Math.max(
                offset == pointer.endOffset() - 1 ? pointer.lastEpoch() : 0,
                Math.max(0, manifest().epochAt(offset)));
    }

    /** Only a leader repairs the manifest, and the partition has none. */
    private Manifest manifest() throws ObjectStoreException {
        if (manifest == null) {
            rebuilt = stored.reasonToRebuild(pointer, /* deep= */ true).isPresent();
            manifest =
                    rebuilt
                            ? ManifestRebuild.run(stored.store(), stored.keys(), "", pointer)
                            : stored.manifest(pointer);
        }
        return manifest;
    }

    /** At least the batch that contains the offset. */
    private List<BatchBytes> read(long offset, boolean acceptsLoss) throws ObjectStoreException {
        TierEntry entry = manifest().objectAt(offset, stored).orElseThrow();
        long lostEnd = entry.endOffset();
        try {
            if (current == null || !current.entry().equals(entry)) {
                current = new FoundObject(entry, stored.footer(entry));
            }
            List<Block> blocks = current.footer().blocks();
            int index = current.footer().blockIndexOf(offset);
            lostEnd = index + 1 < blocks.size() ? blocks.get(index + 1).baseOffset() : lostEnd;
            return read(stored.keys().of(entry), blocks.subList(index, blocks.size()), offset);
        } catch (ObjectStoreException | DamagedObjectException e) {
            // A hole in the stored manifest is from a restore with --allow-loss.
            if (!StoredTier.isDamage(e) || !(acceptsLoss || (entry.isHole() && !rebuilt))) {
                manifest =
                        entry.isHole() && stored.canFillHole(manifest(), offset) ? null : manifest;
                throw e;
            }
            long last = Math.min(lostEnd, offset + Integer.MAX_VALUE) - 1;
            LOG.error(
                    "Skipping lost records of a backup partition={} from={} to={} reason={}",
                    stored.keys().partition(),
                    offset,
                    last + 1,
                    e.getMessage());
            return List.of(BatchBytes.of(BatchFilter.placeholder(offset, last, epochAt(last))));
        }
    }

    /** The first blocks, as far as they are intact. */
    private List<BatchBytes> read(String key, List<Block> blocks, long offset)
            throws ObjectStoreException {
        long position = blocks.get(0).position();
        List<Block> piece =
                blocks.stream()
                        .takeWhile(block -> block.position() - position < PIECE_BYTES)
                        .toList();
        byte[] bytes =
                stored.store().get(key, position, piece.stream().mapToInt(Block::sizeBytes).sum());
        List<BatchBytes> batches =
                piece.stream()
                        .map(block ->
                                batchesOf(
                                        ByteBuffer.wrap(bytes)
                                                .slice(
                                                        (int) (block.position() - position),
                                                        block.sizeBytes()),
                                        block))
                        .takeWhile(intact -> !intact.isEmpty())
                        .flatMap(List::stream)
                        .filter(batch -> batch.header().nextOffset() > offset)
                        .toList();
        if (batches.isEmpty()) {
            throw new DamagedObjectException(
                    key + " has a damaged batch from offset " + offset + " on");
        }
        return batches;
    }

    /** None if one is damaged. The CRC does not cover the base offset. */
    static List<BatchBytes> batchesOf(ByteBuffer bytes, Block block) {
        try {
            List<BatchBytes> batches = BatchBytes.split(bytes);
            long expected = block.baseOffset();
            for (BatchBytes batch : batches) {
                if (batch.header().baseOffset() != expected || !batch.crcMatches()) {
                    return List.of();
                }
                expected = batch.header().nextOffset();
            }
            return batches;
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }
}
