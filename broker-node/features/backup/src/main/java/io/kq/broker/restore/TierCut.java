package io.kq.broker.restore;

import io.kq.broker.tiering.StoredTier;
import io.kq.log.io.LogBytes;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerState;
import io.kq.log.producer.ProducerTable;
import io.kq.log.remote.ObjectBytes;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.segment.BatchScanner;
import io.kq.log.segment.StampedBatch;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ends a tier at a restore point's offset, and aborts the transactions that are open there. Footers
 * hold outcomes, so every object with their records is replaced by a copy. One use; blocking.
 */
final class TierCut {

    private final ObjectStore store;
    private final StoredTier stored;
    private final Manifest manifest;
    private final TierKeys.Attempt attempt;
    private final long nowMillis;

    /** Of the last object's copy. */
    private final List<Block> blocks = new ArrayList<>();

    /**
     * An object to be written.
     *
     * @param markers follow the batches that it takes from {@code source}
     */
    record Copy(TierEntry source, ByteBuffer markers, ObjectFooter footer, TierEntry entry) {

        void write(ObjectStore store, TierKeys keys) throws ObjectStoreException {
            Invariant.check(
                    !keys.of(entry).equals(keys.of(source)),
                    "the copy of %s does not overwrite it",
                    source);
            store.put(keys.of(entry), content(store, keys));
        }

        /** {@code keys} are those of its source. */
        ObjectContent content(ObjectStore store, TierKeys keys) {
            long keptBytes = entry.sizeBytes() - markers.capacity();
            byte[] tail = new byte[markers.capacity()];
            markers.get(0, tail);
            return ObjectContent.of(
                            new ObjectBytes(store, keys.of(source), keptBytes), 0, keptBytes)
                    .then(ObjectContent.of(tail))
                    .then(ObjectContent.of(FooterCodec.encode(footer)));
        }
    }

    TierCut(ObjectStore store, Manifest manifest, TierKeys.Attempt attempt, long nowMillis) {
        this.store = store;
        this.stored = new StoredTier(store, manifest.keys());
        this.manifest = manifest;
        this.attempt = attempt;
        this.nowMillis = nowMillis;
    }

    /**
     * The copies that replace the tier's last objects, in order. The very last is always copied:
     * its sequence keeps a rebuild from continuing with the records after the point.
     *
     * @throws DamagedObjectException one of those objects is
     */
    List<Copy> at(long startOffset, long endOffset) throws ObjectStoreException {
        TierEntry last = manifest.objectAt(endOffset - 1, stored).orElseThrow();
        ObjectFooter footer = stored.footer(last);
        ProducerTable producers = ProducerTable.from(producersBefore(last, startOffset));
        replay(last, endOffset, producers);
        Map<Long, Long> open = new TreeMap<>(producers.openTransactions());
        producers.onSegmentStart(endOffset);
        ByteBuffer markers =
                abort(open.keySet(), endOffset, footer.epochAt(endOffset - 1), producers);
        long end = endOffset + open.size();
        List<AbortedTransaction> aborted = producers.aborts(0, end);
        producers.onSegmentStart(end);

        List<Copy> copies = new ArrayList<>();
        long offset = Math.max(startOffset, open.values().stream().reduce(endOffset, Math::min));
        while (offset < last.baseOffset()) {
            TierEntry object = manifest.objectAt(offset, stored).orElseThrow();
            ObjectFooter own = stored.footer(object);
            copies.add(
                    copy(
                            object,
                            ByteBuffer.allocate(0),
                            new ObjectFooter(
                                    own.endOffset(),
                                    own.blocks(),
                                    own.epochs(),
                                    outcomes(own, endOffset, aborted),
                                    own.producers())));
            offset = object.endOffset();
        }
        copies.add(
                copy(
                        last,
                        markers,
                        new ObjectFooter(
                                end,
                                blocks,
                                footer.epochs().stream()
                                        .filter(epoch -> epoch.startOffset() < endOffset)
                                        .toList(),
                                outcomes(footer, endOffset, aborted),
                                producers.snapshot(end))));
        return copies;
    }

    private ProducerSnapshot producersBefore(TierEntry object, long startOffset)
            throws ObjectStoreException {
        long base = object.baseOffset();
        if (base > startOffset) {
            try {
                return stored.footer(manifest.objectAt(base - 1, stored).orElseThrow()).producers();
            } catch (ObjectStoreException | DamagedObjectException e) {
                // The search reports that object. Its loss must not cost the next one.
                StoredTier.rethrowUnlessDamage(e);
            }
        }
        return ProducerSnapshot.unknownAt(base);
    }

    /** Applies and indexes the object's batches before an offset. */
    private void replay(TierEntry object, long endOffset, ProducerTable producers)
            throws ObjectStoreException {
        LogBytes batches = new ObjectBytes(store, manifest.keys().of(object), object.sizeBytes());
        BatchScanner scanner =
                new BatchScanner(
                        batches,
                        0,
                        object.sizeBytes(),
                        object.baseOffset(),
                        -1,
                        BatchScanner.LONG_READ_BYTES);
        try {
            while (scanner.nextOffset() < endOffset) {
                if (!scanner.next() || !scanner.crcMatches() || scanner.nextOffset() > endOffset) {
                    throw new DamagedObjectException(
                            "it has no intact batches up to offset " + endOffset);
                }
                RecordBatchHeader header = scanner.header();
                scanner.marker()
                        .ifPresentOrElse(
                                marker ->
                                        producers.appended(marker, header.baseOffset(), nowMillis),
                                () -> producers.appended(header, nowMillis));
                index(header);
            }
        } catch (ObjectStoreException e) {
            throw e;
        } catch (IOException e) {
            throw new DamagedObjectException(String.valueOf(e.getMessage()));
        }
    }

    /** Forms the blocks as {@link BatchIndex} does, which would have to download them again. */
    private void index(RecordBatchHeader batch) {
        Block open =
                blocks.isEmpty()
                        ? new Block(batch.baseOffset(), 0, 0, -1)
                        : blocks.remove(blocks.size() - 1);
        if (open.sizeBytes() >= BatchIndex.BLOCK_BYTES) {
            blocks.add(open);
            open = new Block(batch.baseOffset(), open.position() + open.sizeBytes(), 0, -1);
        }
        blocks.add(
                new Block(
                        open.baseOffset(),
                        open.position(),
                        open.sizeBytes() + batch.sizeBytes(),
                        Math.max(open.maxTimestampMillis(), batch.maxTimestamp())));
    }

    private ByteBuffer abort(
            Set<Long> producerIds, long firstOffset, int leaderEpoch, ProducerTable producers) {
        Map<Long, ProducerState> states = producers.snapshot(firstOffset).producers();
        List<ByteBuffer> batches = new ArrayList<>();
        for (long id : producerIds) {
            ProducerState state = Objects.requireNonNull(states.get(id));
            TransactionMarker marker =
                    new TransactionMarker(
                            id, state.epoch(), false, Math.max(0, state.coordinatorEpoch()));
            BatchBytes batch = marker.toBatch(nowMillis);
            RecordBatchHeader header =
                    StampedBatch.byLeader(batch, firstOffset + batches.size(), leaderEpoch)
                            .header();
            producers.appended(marker, header.baseOffset(), nowMillis);
            index(header);
            batches.add(BatchBytes.of(batch.stampedWith(header)).toContiguous());
        }
        ByteBuffer all =
                ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(all::put);
        return all.flip();
    }

    private static List<AbortedTransaction> outcomes(
            ObjectFooter footer, long cutOffset, List<AbortedTransaction> byCut) {
        return Stream.concat(
                        footer.aborted().stream().filter(one -> one.markerOffset() < cutOffset),
                        byCut.stream().filter(one -> one.firstOffset() < footer.endOffset()))
                .toList();
    }

    private Copy copy(TierEntry source, ByteBuffer markers, ObjectFooter footer) {
        return new Copy(
                source,
                markers,
                footer,
                footer.entry(
                        attempt.objectName(footer.baseOffset()),
                        FooterCodec.encode(footer).length,
                        source.uploadedAtMillis()));
    }
}
