package io.kq.broker.share.codec;

import com.google.protobuf.ByteString;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.internal.v1.StoredShareSnapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Encodes the state writes of one share partition, from its load until it is unloaded. With key
 * order, every delivery and every acknowledgement is a write, and changes one lock of many. So a
 * snapshot with locks is stored as its difference from a base, which is an earlier snapshot in a
 * page of its own. No delta depends on another, and compaction remains the only clean-up.
 *
 * <p>One write at a time.
 */
public final class DeltaEncoder {

    /**
     * A snapshot with fewer ranges is written whole, because a base would save less than its own
     * record costs.
     */
    private static final int RANGES_MIN = 8;

    private ShareSnapshot base = ShareSnapshot.startingAt(0, 0);
    private byte[] basePage = new byte[0];
    private boolean baseStored = true;

    /** The size of a delta without changes. */
    private int emptyDeltaBytes;

    /**
     * The bytes that deltas have spent on changes since the last base. Once they reach the base's
     * size, a new base is written.
     */
    private long changeBytes;

    /** The state to write. Its pages include the base, until {@link #onStored}. */
    public StoredState encode(
            StateOwner owner, ShareSnapshot snapshot, Map<Integer, byte[]> changedPages) {
        if (snapshot.ranges().isEmpty() && basePage.length > 0) {
            // The queue is drained, and a page without bytes is removed.
            base = snapshot;
            basePage = new byte[0];
            baseStored = false;
        }
        // Locks are stored only from metadata.version 8, so a node that cannot read deltas never
        // gets one.
        boolean whole = snapshot.holders().isEmpty() || snapshot.ranges().size() < RANGES_MIN;
        byte[] bytes = whole ? SnapshotCodec.bytes(snapshot) : deltaOrRebase(snapshot);
        if (baseStored) {
            return new StoredState(owner, bytes, changedPages);
        }
        Map<Integer, byte[]> pages = new TreeMap<>(changedPages);
        pages.put(StoredState.BASE_PAGE, basePage);
        return new StoredState(owner, bytes, pages);
    }

    /** Notes that the last write is committed, so that the base need not be sent again. */
    public void onStored() {
        baseStored = true;
    }

    private byte[] deltaOrRebase(ShareSnapshot snapshot) {
        byte[] delta = delta(snapshot);
        changeBytes += Math.max(0, delta.length - emptyDeltaBytes);
        if (changeBytes < basePage.length) {
            return delta;
        }
        base = snapshot;
        basePage =
                StoredShareSnapshot.newBuilder()
                        .setBase(ByteString.copyFrom(SnapshotCodec.bytes(snapshot)))
                        .build()
                        .toByteArray();
        baseStored = false;
        changeBytes = 0;
        byte[] empty = delta(snapshot);
        emptyDeltaBytes = empty.length;
        return empty;
    }

    private byte[] delta(ShareSnapshot snapshot) {
        List<Range> known = base.ranges();
        List<Range> changed = new ArrayList<>();
        BitSet kept = new BitSet();
        int index = 0;
        for (Range range : snapshot.ranges()) {
            while (index < known.size() && known.get(index).start() < range.start()) {
                index++;
            }
            if (index < known.size()
                    && known.get(index).equals(range)
                    && Objects.equals(
                            base.holders().get(range.holder()),
                            snapshot.holders().get(range.holder()))) {
                kept.set(index);
            } else {
                changed.add(range);
            }
        }
        return SnapshotCodec.toProto(snapshot, changed)
                .setBaseRanges(ByteString.copyFrom(kept.toByteArray()))
                .build()
                .toByteArray();
    }
}
