package io.kq.log.remote.read;

import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.read.DownloadCache.Order;
import io.kq.log.slice.EmptySlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The tiered records of one partition as of one pointer. Any thread; never blocks.
 *
 * <p>Every method may throw a {@link RemoteMissException}, and a {@link RejectedException}:
 * STORAGE_FAULT for a missing or damaged object, and OFFSET_NOT_AVAILABLE while the store fails.
 */
public final class RemoteLog {

    /**
     * How records are downloaded.
     *
     * @param readAheadMax in chunks
     */
    record Tuning(int chunkBytesMax, int readAheadMax) {}

    private final Downloads downloads;
    private final RemoteIndex index;
    private final DownloadCache chunks;
    private final Tuning tuning;

    /** Readers continue in the local log from here on, so nothing after it is read ahead. */
    private final long endOffset;

    RemoteLog(RemoteIndex index, DownloadCache chunks, Tuning tuning, long localStartOffset) {
        this.downloads = index.downloads();
        this.index = index;
        this.chunks = chunks;
        this.tuning = tuning;
        this.endOffset = Math.min(localStartOffset, downloads.pointer().endOffset());
    }

    /**
     * Whole verified batches from the one that contains an offset, as {@link
     * io.kq.log.PartitionLog#read}.
     *
     * @param offset between the pointer's start and end
     * @param committed whether the slice lists its aborted transactions
     */
    public LogSlice read(long offset, long bound, int bytesMax, boolean committed) {
        if (offset >= bound) {
            return new EmptySlice(offset);
        }
        return cappingDamage(() -> readChunk(offset, bound, bytesMax, committed));
    }

    /** The local log may still have records of a damaged object, and nobody is to skip those. */
    private <T> T cappingDamage(Supplier<T> read) {
        try {
            return read.get();
        } catch (RejectedException e) {
            String damageEnd = e.metadata().get(Downloads.DAMAGE_END);
            throw damageEnd != null && Long.parseLong(damageEnd) > endOffset
                    ? e.with(Downloads.DAMAGE_END, Long.toString(endOffset))
                    : e;
        }
    }

    private LogSlice readChunk(long offset, long bound, int bytesMax, boolean committed) {
        // In a scarce cache, what this read does not return is evicted before the next one.
        boolean scarce = chunks.isScarce();
        int chunkBytes =
                scarce ? Math.min(bytesMax, tuning.chunkBytesMax()) : tuning.chunkBytesMax();
        CacheEntry<Chunk> entry = chunks.get(chunkAt(offset, chunkBytes), Order.LAST);
        Chunk chunk = entry.value();
        Chunk.Range range = chunk.range();
        if (chunk.isDamagedAt(offset)) {
            // Alone it fails, and is downloaded again when a reader retries.
            CacheEntry<Chunk> block = index.block(range.only(range.indexOf(offset)));
            return slice(index.cache(), block, offset, bound, bytesMax, committed);
        }
        LogSlice slice = slice(chunks, entry, offset, bound, bytesMax, committed);
        if (!scarce) {
            readAhead(range.endOffset(), chunks.readAheadCount(entry, tuning.readAheadMax()));
        }
        return slice;
    }

    /** A chunk in the cache needs no manifest, which each upload replaces. */
    private Download<Chunk> chunkAt(long offset, int bytesMax) {
        Download<Chunk> cached = chunks.covering(downloads.recordScope(), offset);
        if (cached != null) {
            return cached;
        }
        TierEntry object = index.objectAt(offset);
        return downloads.chunk(RemoteIndex.chunkAt(object, index.footer(object), offset, bytesMax));
    }

    private Download<Chunk> chunkAt(TierEntry object, ObjectFooter footer, long offset) {
        return downloads.chunk(RemoteIndex.chunkAt(object, footer, offset, tuning.chunkBytesMax()));
    }

    private LogSlice slice(
            DownloadCache cache,
            CacheEntry<Chunk> entry,
            long offset,
            long bound,
            int bytesMax,
            boolean committed) {
        Chunk chunk = entry.value();
        Chunk.Batches batches = chunk.locate(offset, bound, bytesMax);
        if (batches.sizeBytes() == 0) {
            return new EmptySlice(offset);
        }
        TierEntry object = chunk.range().object();
        Invariant.checkOrder(
                batches.baseOffset(), offset, "remote read start <= requested offset", object);
        Invariant.checkOrder(batches.nextOffset(), bound, "remote read end <= upper bound", object);
        List<AbortedTransaction> aborted =
                committed
                        ? chunk.range().aborted().stream()
                                .filter(transaction -> overlaps(transaction, batches))
                                .toList()
                        : List.of();
        boolean continues = batches.nextOffset() < Math.min(chunk.range().endOffset(), endOffset);
        return new ChunkSlice(chunk, batches, aborted, cache.hold(entry, continues));
    }

    private static boolean overlaps(AbortedTransaction transaction, Chunk.Batches batches) {
        return transaction.firstOffset() < batches.nextOffset()
                && transaction.markerOffset() >= batches.baseOffset();
    }

    private void readAhead(long fromOffset, int chunkCount) {
        long offset = fromOffset;
        long left = chunkCount;
        while (left > 0 && offset < endOffset) {
            Download<Chunk> next = chunks.covering(downloads.recordScope(), offset);
            if (next == null) {
                TierEntry object = index.prefetchObjectAt(offset);
                if (object == null) {
                    return;
                }
                ObjectFooter footer = index.prefetchFooter(object);
                if (footer == null) {
                    // The footers of small objects are worth loading side by side.
                    left -= object.sizeBytes() / tuning.chunkBytesMax() + 1;
                    offset = object.endOffset();
                    continue;
                }
                next = chunkAt(object, footer, offset);
            }
            chunks.prefetch(next, chunkCount);
            left--;
            offset = next.key().endOffset();
        }
    }

    /** The first record in {@code [fromOffset, bound)} with at least this timestamp. */
    public Optional<TimestampAndOffset> findByTimestamp(
            long timestampMillis, long fromOffset, long bound) {
        return cappingDamage(() -> new TimeSearch(index, fromOffset, bound).first(timestampMillis));
    }

    /**
     * The first record in {@code [fromOffset, bound)} with the largest timestamp, if that is at
     * least {@code floorMillis}.
     */
    public Optional<TimestampAndOffset> findMaxTimestamp(
            long floorMillis, long fromOffset, long bound) {
        return cappingDamage(() -> new TimeSearch(index, fromOffset, bound).newest(floorMillis));
    }

    /** For its leader epochs. */
    public Manifest manifest() {
        return index.manifest();
    }
}
