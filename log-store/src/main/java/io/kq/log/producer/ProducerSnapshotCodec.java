package io.kq.log.producer;

import io.kq.log.producer.ProducerState.LastMarker;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The bytes of a producer snapshot: magic, version, offset, flags, count, then per producer id,
 * epoch, time of its last append and its last batches; a CRC-32C of all that in the last four
 * bytes. All numbers big-endian. Pure.
 *
 * <p>Version 2 adds each producer's last marker, and the transactions after the producers. Only a
 * log with transactions uses it, so a node that predates them can read all others.
 *
 * <p>In both versions, the batches' fingerprints come last before the CRC, in the order of the
 * batches. Releases before 0.6.0 neither write them nor read that far.
 */
public final class ProducerSnapshotCodec {

    /** "KQPS". */
    private static final int MAGIC = 0x4b515053;

    private static final byte VERSION = 1;
    private static final byte VERSION_TRANSACTIONS = 2;
    private static final int MARKER_BYTES = 8 + 4;
    private static final LastMarker NO_MARKER = new LastMarker(-1, -1);
    private static final int FRAME_BYTES = 4 + 1 + 8 + 1 + 4 + 4;
    private static final int PRODUCER_BYTES = 8 + 2 + 8 + 1;
    private static final int BATCH_BYTES = 4 + 4 + 8 + 8;

    private ProducerSnapshotCodec() {}

    public static byte[] encode(ProducerSnapshot snapshot) {
        boolean transactional = snapshot.hasTransactions();
        SortedMap<Long, ProducerState> producers = new TreeMap<>(snapshot.producers());
        List<SequencedBatch> batches =
                producers.values().stream().flatMap(state -> state.lastBatches().stream()).toList();
        boolean fingerprints = batches.stream().anyMatch(SequencedBatch::hasFingerprint);
        int size = FRAME_BYTES + (fingerprints ? Long.BYTES * batches.size() : 0);
        if (transactional) {
            size += MARKER_BYTES * snapshot.producers().size();
            size += TransactionSnapshotCodec.sizeBytes(snapshot.transactions());
        }
        for (ProducerState state : snapshot.producers().values()) {
            size += PRODUCER_BYTES + BATCH_BYTES * state.lastBatches().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putInt(MAGIC)
                .put(transactional ? VERSION_TRANSACTIONS : VERSION)
                .putLong(snapshot.offset());
        out.put((byte) (snapshot.forgetful() ? 1 : 0)).putInt(snapshot.producers().size());
        producers.forEach((id, state) -> put(out, id, state, transactional));
        if (transactional) {
            TransactionSnapshotCodec.put(out, snapshot.transactions());
        }
        if (fingerprints) {
            batches.forEach(batch -> out.putLong(batch.fingerprint()));
        }
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 0, out.position());
        return out.putInt((int) crc.getValue()).array();
    }

    private static void put(
            ByteBuffer out, long producerId, ProducerState state, boolean transactional) {
        out.putLong(producerId).putShort(state.epoch()).putLong(state.lastAppendMillis());
        out.put((byte) state.lastBatches().size());
        for (SequencedBatch batch : state.lastBatches()) {
            out.putInt(batch.baseSequence()).putInt(batch.lastSequence());
            out.putLong(batch.baseOffset()).putLong(batch.nextOffset());
        }
        if (transactional) {
            LastMarker marker = state.lastMarker() == null ? NO_MARKER : state.lastMarker();
            out.putLong(marker.offset()).putInt(marker.coordinatorEpoch());
        }
    }

    /** Empty if the bytes are not a whole snapshot. */
    public static Optional<ProducerSnapshot> decode(byte[] bytes) {
        if (bytes.length < FRAME_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - 4);
        if (in.getInt(bytes.length - 4) != (int) crc.getValue() || in.getInt() != MAGIC) {
            return Optional.empty();
        }
        byte version = in.get();
        boolean transactional = version == VERSION_TRANSACTIONS;
        if (version != VERSION && !transactional) {
            return Optional.empty();
        }
        try {
            long offset = in.getLong();
            boolean forgetful = in.get() != 0;
            int count = in.getInt();
            SortedMap<Long, ProducerState> producers = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                producers.put(in.getLong(), get(in, transactional));
            }
            TransactionSnapshot transactions =
                    transactional ? TransactionSnapshotCodec.get(in) : TransactionSnapshot.NONE;
            if (in.remaining() > Integer.BYTES) {
                producers.replaceAll((id, state) -> withFingerprints(state, in));
            }
            return Optional.of(new ProducerSnapshot(offset, forgetful, producers, transactions));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static ProducerState get(ByteBuffer in, boolean transactional) {
        short epoch = in.getShort();
        long lastAppendMillis = in.getLong();
        int count = in.get();
        List<SequencedBatch> batches = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            batches.add(getBatch(in));
        }
        LastMarker marker = transactional ? new LastMarker(in.getLong(), in.getInt()) : NO_MARKER;
        return new ProducerState(
                epoch, batches, lastAppendMillis, marker.equals(NO_MARKER) ? null : marker);
    }

    private static SequencedBatch getBatch(ByteBuffer in) {
        int baseSequence = in.getInt();
        int lastSequence = in.getInt();
        long baseOffset = in.getLong();
        int offsetCount = (int) (in.getLong() - baseOffset);
        return new SequencedBatch(
                baseSequence, lastSequence, baseOffset, offsetCount, Fingerprint.UNKNOWN);
    }

    private static ProducerState withFingerprints(ProducerState state, ByteBuffer in) {
        List<SequencedBatch> batches = new ArrayList<>();
        for (SequencedBatch batch : state.lastBatches()) {
            batches.add(batch.withFingerprint(in.getLong()));
        }
        return new ProducerState(
                state.epoch(), batches, state.lastAppendMillis(), state.lastMarker());
    }
}
