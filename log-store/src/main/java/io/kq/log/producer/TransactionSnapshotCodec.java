package io.kq.log.producer;

import io.kq.log.producer.TransactionSnapshot.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The transactions in a producer snapshot of version 2: four offsets, then the open, ended and
 * aborted transactions, each list after its count. Pure.
 */
final class TransactionSnapshotCodec {
    private TransactionSnapshotCodec() {}

    static int sizeBytes(TransactionSnapshot snapshot) {
        int longs =
                4
                        + 2 * snapshot.open().size()
                        + 2 * snapshot.ended().size()
                        + 4 * snapshot.aborts().size();
        return longs * Long.BYTES + 3 * Integer.BYTES;
    }

    static void put(ByteBuffer out, TransactionSnapshot snapshot) {
        out.putLong(snapshot.abortsFrom()).putLong(snapshot.lastAbortOffset());
        put(out, snapshot.lastMarkers());
        out.putInt(snapshot.open().size());
        new TreeMap<>(snapshot.open()).forEach((id, first) -> out.putLong(id).putLong(first));
        out.putInt(snapshot.ended().size());
        for (Span span : snapshot.ended()) {
            put(out, span);
        }
        out.putInt(snapshot.aborts().size());
        for (AbortedTransaction aborted : snapshot.aborts()) {
            out.putLong(aborted.producerId()).putLong(aborted.firstOffset());
            out.putLong(aborted.markerOffset()).putLong(aborted.stableOffset());
        }
    }

    private static void put(ByteBuffer out, Span span) {
        out.putLong(span.firstOffset()).putLong(span.markerOffset());
    }

    static TransactionSnapshot get(ByteBuffer in) {
        long abortsFrom = in.getLong();
        long lastAbortOffset = in.getLong();
        Span lastMarkers = new Span(in.getLong(), in.getLong());
        Map<Long, Long> open = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            open.put(in.getLong(), in.getLong());
        }
        List<Span> ended = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            ended.add(new Span(in.getLong(), in.getLong()));
        }
        List<AbortedTransaction> aborts = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            aborts.add(
                    new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
        }
        return new TransactionSnapshot(
                open, ended, abortsFrom, aborts, lastAbortOffset, lastMarkers);
    }
}
