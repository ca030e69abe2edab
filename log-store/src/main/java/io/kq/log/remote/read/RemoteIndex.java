package io.kq.log.remote.read;

import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.read.DownloadCache.Order;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The manifest, pages and footers of one partition, and single blocks. Each method throws as {@link
 * DownloadCache#get} does, unless it says that it prefetches.
 */
record RemoteIndex(Downloads downloads, DownloadCache cache) {

    Manifest manifest() {
        return cache.get(downloads.manifest(), Order.LAST).value();
    }

    List<TierEntry> page(TierEntry page) {
        return cache.get(downloads.page(page), Order.FIRST).value();
    }

    ObjectFooter footer(TierEntry object) {
        return cache.get(downloads.footer(object), Order.FIRST).value();
    }

    CacheEntry<Chunk> block(Chunk.Range range) {
        return cache.get(downloads.block(range), Order.FIRST);
    }

    TierEntry objectAt(long offset) {
        return manifest()
                .objectAt(offset, this::page)
                .orElseThrow(() -> downloads.unlisted(offset));
    }

    /** Null until the manifest and the pages are in the cache. */
    @Nullable TierEntry prefetchObjectAt(long offset) {
        Manifest manifest = cache.prefetch(downloads.manifest(), 0);
        List<TierEntry> entries = manifest == null ? null : manifest.entries();
        while (entries != null) {
            TierEntry entry =
                    entries.stream()
                            .filter(one -> offset < one.endOffset())
                            .findFirst()
                            .orElse(null);
            if (entry == null || !entry.isPage()) {
                return entry;
            }
            entries = cache.prefetch(downloads.page(entry), 0);
        }
        return null;
    }

    @Nullable ObjectFooter prefetchFooter(TierEntry object) {
        return cache.prefetch(downloads.footer(object), 0);
    }

    /**
     * The chunk that starts with the block of an offset. It has at most {@code bytesMax}, or else a
     * single block.
     */
    static Chunk.Range chunkAt(TierEntry object, ObjectFooter footer, long offset, int bytesMax) {
        List<Block> blocks = footer.blocks();
        int first = footer.blockIndexOf(offset);
        int end = first + 1;
        long sizeBytes = blocks.get(first).sizeBytes();
        while (end < blocks.size() && sizeBytes + blocks.get(end).sizeBytes() <= bytesMax) {
            sizeBytes += blocks.get(end++).sizeBytes();
        }
        return range(object, footer, first, end);
    }

    /** The blocks {@code [first, end)} of an object. */
    static Chunk.Range range(TierEntry object, ObjectFooter footer, int first, int end) {
        List<Block> blocks = footer.blocks();
        long endOffset = end < blocks.size() ? blocks.get(end).baseOffset() : object.endOffset();
        return new Chunk.Range(
                object,
                new ArrayList<>(blocks.subList(first, end)),
                endOffset,
                footer.epochs(),
                footer.aborted(blocks.get(first).baseOffset(), endOffset));
    }
}
