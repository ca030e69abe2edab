package io.kq.broker.restore;

import io.kq.broker.tiering.StoredTier;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerTable;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectBytes;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRewrite;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A partition of real batches with one number each, which it uploads in the real formats. */
final class ModelLog {

    static final long NO_PRODUCER = -1;

    final TierKeys keys;
    final String topic;
    final List<ByteBuffer> batches = new ArrayList<>();
    int epoch;
    TierPointer pointer = TierPointer.initial(1, 0);
    private final ProducerTable producers = new ProducerTable();
    private final ProducerTable uploaded = new ProducerTable();
    private Manifest manifest;

    ModelLog(String topic, int id) {
        this.topic = topic;
        this.keys = new TierKeys(new TopicIdPartition(new UUID(1, id), 0), 1);
        this.manifest = Manifest.none(keys, topic);
    }

    TopicIdPartition id() {
        return keys.partition();
    }

    /** The number is the record's timestamp, so that a header shows it. */
    void append(long producerId, long number) {
        RecordBatchBuilder builder = new RecordBatchBuilder(128);
        builder.append(number, new byte[1], new byte[1]);
        short first = (short) (producerId == NO_PRODUCER ? -1 : 0);
        ByteBuffer batch = builder.build(CompressionCodec.NONE, producerId, first, first);
        if (producerId != NO_PRODUCER) {
            short transactional = 0x10;
            batch.putShort(RecordBatchHeader.ATTRIBUTES_POSITION, transactional);
            batch =
                    BatchRewrite.withHeader(BatchBytes.of(batch), RecordBatchHeader.read(batch, 0))
                            .toContiguous();
        }
        add(batch);
    }

    void mark(long producerId, boolean commit) {
        add(
                new TransactionMarker(producerId, (short) 0, commit, batches.size())
                        .toBatch(0)
                        .toContiguous());
    }

    private void add(ByteBuffer batch) {
        batch.putLong(RecordBatchHeader.BASE_OFFSET_POSITION, batches.size());
        batch.putInt(RecordBatchHeader.LEADER_EPOCH_POSITION, epoch);
        batches.add(batch);
        apply(batch, producers);
    }

    static void apply(ByteBuffer batch, ProducerTable table) {
        RecordBatchHeader header = RecordBatchHeader.read(batch, 0);
        if (header.isControl()) {
            table.appended(TransactionMarker.read(batch).orElseThrow(), header.baseOffset(), 0);
        } else {
            table.appended(header, 0);
        }
    }

    int stableEnd() {
        return (int) producers.lastStableOffset(batches.size());
    }

    List<Long> committed(int from, int to) {
        return committed(batches.subList(from, to), producers.aborts(from, to));
    }

    static List<Long> committed(List<ByteBuffer> batches, List<AbortedTransaction> aborted) {
        return batches.stream()
                .map(batch -> RecordBatchHeader.read(batch, 0))
                .filter(header ->
                        !header.isControl()
                                && aborted.stream()
                                        .noneMatch(one ->
                                                one.producerId() == header.producerId()
                                                        && one.firstOffset() <= header.baseOffset()
                                                        && header.baseOffset()
                                                                < one.markerOffset()))
                .map(RecordBatchHeader::maxTimestamp)
                .toList();
    }

    /** Uploads one object of stable batches, if there are any. */
    void upload(MemoryObjectStore store, int countMax) throws IOException {
        int base = (int) pointer.endOffset();
        int end = Math.min(stableEnd(), base + countMax);
        if (end <= base) {
            return;
        }
        batches.subList(base, end).forEach(batch -> apply(batch, uploaded));
        uploaded.onSegmentStart(end);
        byte[] bytes =
                BatchBytes.of(batches.subList(base, end).toArray(ByteBuffer[]::new))
                        .toContiguous()
                        .array();
        TierKeys.Attempt attempt = new TierKeys.Attempt(pointer.sequence() + 1, epoch, 1);
        String key = keys.logPrefix() + attempt.objectName(base);
        store.overwrite(key, bytes);
        ObjectFooter footer =
                BatchIndex.of(new ObjectBytes(store, key, bytes.length), bytes.length, base)
                        .with(producers.aborts(base, end), uploaded.snapshot(end));
        byte[] encoded = FooterCodec.encode(footer);
        store.put(key, ObjectContent.of(bytes).then(ObjectContent.of(encoded)));
        ManifestDraft draft = new ManifestDraft(manifest);
        draft.append(footer.entry(attempt.objectName(base), encoded.length, 0), footer.epochs());
        ManifestDraft.Result result = draft.finish(attempt, 4, 0);
        manifest = result.manifest();
        TierPointer next =
                new TierPointer(
                        1,
                        attempt.sequence(),
                        attempt.manifestName(),
                        0,
                        end,
                        footer.epochAt(end - 1L),
                        manifest.sizeBytes());
        new StoredTier(store, keys).write(result, /* pointer= */ next, /* kept= */ pointer);
        pointer = next;
    }
}
