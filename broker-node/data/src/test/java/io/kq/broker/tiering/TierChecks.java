package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads a tier as a consumer would, and judges it by what it held before. */
final class TierChecks {

    /** The epoch of each offset that was ever committed in the present generation. */
    private final Map<Long, Integer> committed = new HashMap<>();

    private final MemoryObjectStore store;
    private long generation;

    TierChecks(MemoryObjectStore store) {
        this.store = store;
    }

    /** Checks that every record of the tier is there, and unchanged. Returns the keys it needs. */
    Set<String> read(TierPointer pointer) {
        if (pointer.generation() != generation) {
            generation = pointer.generation();
            committed.clear();
        }
        Set<String> needed = new TreeSet<>();
        if (pointer.sequence() > 0) {
            TierKeys keys = new TierKeys(TierWorld.PARTITION, generation);
            Manifest manifest =
                    ManifestCodec.decode(
                            get(keys.manifest(pointer.manifest()), needed), keys, pointer);
            assertThat(
                            pointer.isEmpty()
                                    || (manifest.startOffset() <= pointer.startOffset()
                                            && manifest.endOffset() == pointer.endOffset()))
                    .as("the manifest covers the pointer")
                    .isTrue();
            manifest.entries().forEach(entry -> read(entry, keys, pointer, needed));
        }
        return needed;
    }

    private void read(TierEntry entry, TierKeys keys, TierPointer pointer, Set<String> needed) {
        byte[] bytes = get(keys.of(entry), needed);
        if (entry.isPage()) {
            ManifestCodec.decodePage(bytes, entry)
                    .forEach(inner -> read(inner, keys, pointer, needed));
            return;
        }
        long offset = entry.baseOffset();
        for (int at = 0; at < entry.sizeBytes(); at += SimulatedLog.BATCH_BYTES) {
            RecordBatchHeader header = RecordBatchHeader.read(ByteBuffer.wrap(bytes), at);
            Integer before = committed.putIfAbsent(offset, header.leaderEpoch());
            if (header.baseOffset() != offset
                    || header.lastOffset() != offset
                    || (before != null && before != header.leaderEpoch())) {
                throw new AssertionError("offset " + offset + " has changed in " + pointer);
            }
            offset++;
        }
    }

    private byte[] get(String key, Set<String> needed) {
        needed.add(key);
        try {
            return store.bytes(key);
        } catch (NullPointerException missing) {
            throw new AssertionError(key + " is missing", missing);
        }
    }

    /** Whatever orphans there are, a rebuild finds objects with exactly the committed records. */
    void checkRebuild(TierPointer pointer) {
        TierKeys keys = new TierKeys(TierWorld.PARTITION, pointer.generation());
        ManifestRebuild rebuild = ManifestRebuild.of(store, keys, "t", pointer);
        try {
            rebuild.advance(Long.MAX_VALUE);
        } catch (ObjectStoreException e) {
            throw new UncheckedIOException(e);
        }
        Manifest rebuilt = rebuild.result(0);
        assertThat(List.of(rebuilt.startOffset(), rebuilt.endOffset()))
                .containsExactly(pointer.startOffset(), pointer.endOffset());
        rebuilt.entries().forEach(entry -> read(entry, keys, pointer, new TreeSet<>()));
    }

    /** The leader's log and the tier are one log, without a hole. */
    void checkLeader(SimulatedLog log, TierPointer pointer) {
        if (log.logEndOffset() < pointer.endOffset()
                || (!pointer.isEmpty() && log.start > pointer.endOffset())) {
            throw new AssertionError(
                    "a log from "
                            + log.start
                            + " to "
                            + log.logEndOffset()
                            + " does not continue "
                            + pointer);
        }
        for (long offset = Math.max(log.start, pointer.startOffset());
                offset < pointer.endOffset();
                offset++) {
            if (!log.epochs.get((int) offset).equals(committed.get(offset))) {
                throw new AssertionError(
                        "the leader has another record at " + offset + " than " + pointer);
            }
        }
    }
}
