package io.kq.log;

import io.kq.log.compaction.DecompressionLimiter;
import io.kq.log.disk.DiskState;
import io.kq.log.disk.DiskTuning;
import io.kq.log.disk.Preallocation;
import io.kq.log.disk.SpaceGuard;
import io.kq.log.disk.WriteBehind;
import io.kq.log.index.IndexStore;
import io.kq.log.io.DirectReads;
import io.kq.log.io.OpenFiles;
import io.kq.log.layout.StoreLayout;
import io.kq.log.producer.ProducerBudget;
import io.kq.log.recovery.Quarantine;
import io.kq.log.slice.SliceMemory;
import io.kq.runtime.Clock;
import io.kq.runtime.Durations;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * The services that all logs of one data directory share.
 *
 * @param appendedBytes the total bytes that this process has appended to the directory. Its value
 *     when a batch was appended is that batch's <em>append mark</em>, which measures its age in
 *     bytes.
 * @param sliceMemory the buffers for reads
 * @param syncs the fsync durations of all logs
 * @param producers the memory budget for producer state
 * @param decompressionLimiter the decompression rate limit, which all directories of the node share
 */
record StoreServices(
        LogStoreConfig config,
        Clock clock,
        DiskState disk,
        SpaceGuard space,
        Preallocation preallocation,
        WriteBehind writeBehind,
        Quarantine quarantine,
        OpenFiles openFiles,
        IndexStore indexStore,
        Housekeeping housekeeping,
        AtomicLong appendedBytes,
        SliceMemory sliceMemory,
        Durations syncs,
        ProducerBudget producers,
        DecompressionLimiter decompressionLimiter) {

    static StoreServices of(
            StoreLayout layout,
            DirectoryLogStore.Parts parts,
            Housekeeping housekeeping,
            IndexStore index) {
        DiskState disk = new DiskState(layout.root(), parts.faults());
        SpaceGuard space =
                new SpaceGuard(layout.root(), parts.config().reserve(), parts.meter(), disk);
        DiskTuning tuning = parts.config().tuning();
        // With no room nothing is allocated, but blocks that a crash left behind are still freed.
        LongPredicate preallocationRoom = tuning.preallocate() ? space::hasRoom : bytes -> false;
        DirectReads coldReads =
                tuning.directReads() ? new DirectReads(parts.clock()) : DirectReads.disabled();
        return new StoreServices(
                parts.config(),
                parts.clock(),
                disk,
                space,
                new Preallocation(
                        () -> parts.files().blockAllocator(layout.root()),
                        preallocationRoom,
                        parts.loops().background(),
                        parts.clock()),
                new WriteBehind(
                        // It needs the same native library as preallocation.
                        tuning.preallocate()
                                ? () -> parts.files().writeback(layout.root())
                                : Optional::empty,
                        parts.loops().background(),
                        parts.clock()),
                new Quarantine(parts.files()),
                new OpenFiles(parts.files(), parts.config().openFilesMax()),
                index,
                housekeeping,
                new AtomicLong(),
                new SliceMemory(
                        MemoryPlan.PROCESS.limit(HeapLimit.DISK_READ_BYTES),
                        coldReads,
                        tuning.checksCachedSends()),
                new Durations(),
                ProducerBudget.forMemory(MemoryPlan.PROCESS.heapBytes()),
                parts.decompressionLimiter());
    }

    /** Whether a batch with this append mark is recent enough to be assumed in the page cache. */
    boolean isHot(long mark) {
        return mark >= 0 && appendedBytes.get() - mark <= config.hotBytes();
    }
}
