package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.format.EpochStart;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints the heap that work on a tier retains, and requires that it does not grow with the objects.
 * It needs a JVM of its own: {@code JAVA_TOOL_OPTIONS=-XX:MarkSweepDeadRatio=0 .ci/junit
 * TierHeapScenario}.
 */
class TierHeapScenario {

    private static final TierKeys KEYS = new TierKeys(new TopicIdPartition(new UUID(1, 1), 0), 7);
    private static final long RETAINED_BYTES_MAX = 2 << 20;

    private final MemoryObjectStore store = new MemoryObjectStore();

    private interface Work {
        void run() throws IOException;
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 100_000})
    void lookupsSweepsAndRebuildsRetainLittle(int objectCount) throws IOException {
        TierPointer pointer = upload(objectCount);
        StoredTier stored = new StoredTier(store, KEYS);

        List<Long> retained =
                List.of(
                        measure(
                                objectCount + " objects, a lookup of each",
                                () -> stored.canFillHole(stored.manifest(pointer), 0)),
                        measure(
                                objectCount + " objects, a full sweep",
                                () -> sweep(stored, pointer)),
                        measure(objectCount + " objects, a rebuild", () -> rebuild(pointer)));

        assertThat(retained).allMatch(bytes -> bytes < RETAINED_BYTES_MAX);
    }

    private TierPointer upload(int objectCount) throws IOException {
        ManifestDraft draft = new ManifestDraft(Manifest.none(KEYS, "t"));
        TierKeys.Attempt attempt = new TierKeys.Attempt(1, 0, 1);
        for (int offset = 0; offset < objectCount; offset++) {
            ObjectFooter footer =
                    new ObjectFooter(
                            offset + 1L,
                            List.of(new ObjectFooter.Block(offset, 0, 100, 1)),
                            List.of(new EpochStart(0, offset)),
                            List.of(),
                            ProducerSnapshot.unknownAt(offset + 1L));
            byte[] encoded = FooterCodec.encode(footer);
            TierEntry object = footer.entry(attempt.objectName(offset), encoded.length, 0);
            store.overwrite(
                    KEYS.of(object),
                    ByteBuffer.allocate(100 + encoded.length).put(100, encoded).array());
            draft.append(object, footer.epochs());
        }
        TierPointer pointer =
                new TierPointer(
                        7, 1, attempt.manifestName(), 0, objectCount, 0, 100L * objectCount);
        new StoredTier(store, KEYS)
                .write(
                        draft.finish(attempt, ManifestDraft.PAGE_ENTRIES, 0),
                        pointer,
                        TierPointer.initial(7, 0));
        return pointer;
    }

    private void rebuild(TierPointer pointer) throws IOException {
        store.remove(KEYS.manifest(pointer.manifest()));
        StoredTier stored = new StoredTier(store, KEYS);
        ManifestRepair repair = new ManifestRepair();
        repair.check(stored, "t", pointer, new Moment(0, 0));
        Optional<Manifest> rebuilt = Optional.empty();
        while (rebuilt.isEmpty()) {
            rebuilt =
                    repair.advance(
                            new TierKeys.Attempt(2, 0, 1),
                            ManifestDraft.PAGE_ENTRIES,
                            new Moment(0, 0));
        }
        assertThat(rebuilt.get().sizeBytes()).isEqualTo(pointer.sizeBytes());
        assertThat(rebuilt.get().objectAt(0, stored).orElseThrow().endOffset()).isEqualTo(1);
    }

    private void sweep(StoredTier stored, TierPointer pointer) throws IOException {
        TieringConfig config = new TieringConfig(Duration.ZERO, Duration.ZERO, Duration.ZERO);
        TierSweep sweep =
                new TierSweep(
                        new TierServices(
                                Optional.of(store),
                                () -> MetadataImage.EMPTY,
                                commit -> new CompletableFuture<>(),
                                config,
                                RandomSource.seeded(1)),
                        0);
        while (sweep.isDue(pointer, new Moment(0, 0))) {
            sweep.step(stored, pointer);
        }
    }

    /** A first run counts the requests. The second is sampled during one of its last. */
    private long measure(String name, Work work) throws IOException {
        AtomicInteger left = new AtomicInteger();
        onRequest(left::incrementAndGet);
        work.run();

        long before = retainedBytes();
        AtomicLong peak = new AtomicLong();
        onRequest(() -> {
            if (left.decrementAndGet() == 3) {
                peak.accumulateAndGet(retainedBytes() - before, Math::max);
            }
        });
        work.run();
        System.out.println(name + ": " + (peak.get() >> 10) + " KiB");
        return peak.get();
    }

    private void onRequest(Runnable action) {
        store.faults((request, key) -> {
            action.run();
            return MemoryObjectStore.Fault.NONE;
        });
    }

    private static long retainedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
