package io.kq.broker.partition.core.share;

import io.kq.runtime.Invariant;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Links the unfinished records of each key into a chain in log order, at about 25 bytes for each
 * record. Only the first record of a chain, its head, may be delivered. A key is represented by a
 * salted 64-bit hash. A collision is harmless: the two keys are ordered as one.
 */
final class KeyChains {
    private static final int CAPACITY_MIN = 16;
    private static final int ENTRY_BYTES = 2 * Long.BYTES + 1;

    // The flags of an entry. One that is finished leaves its chain when it becomes the head.
    private static final int HEAD = 1;
    private static final int FOLLOWED = 2;
    private static final int FINISHED = 4;

    private final long salt;
    private final BlockedKeys blocked = new BlockedKeys();

    /**
     * The offset of each entry, ascending. {@link #links} and {@link #flags} have the same indexes.
     */
    private long[] offsets = new long[0];

    /** The next offset of the chain or, in its last entry, the key's hash. */
    private long[] links = new long[0];

    private byte[] flags = new byte[0];

    /**
     * A hash table with linear probing. A slot has the index of a chain's last entry plus one, or 0
     * if free.
     */
    private int[] tails = new int[0];

    /** Including the entries that have left their chains since the last {@link #compact}. */
    private int entryCount;

    private int size;

    KeyChains(long salt) {
        this.salt = salt;
    }

    /** Appends a record to its key's chain, and returns whether it is the head. */
    boolean add(long offset, RecordKey key) {
        Invariant.check(
                entryCount == 0 || offset > offsets[entryCount - 1],
                "a key's records are out of order");
        if (entryCount == offsets.length) {
            compact(grownCapacity());
        }
        long hash = key.hash(salt);
        int slot = slotOf(hash);
        int tail = tails[slot] - 1;
        boolean head = tail < 0 || hasLeft(tail);
        if (!head) {
            blocked.onAdded(key, offsets[tail], has(tail, HEAD));
            links[tail] = offset;
            set(tail, FOLLOWED);
        }
        offsets[entryCount] = offset;
        links[entryCount] = hash;
        flags[entryCount] = (byte) (head ? HEAD : 0);
        tails[slot] = ++entryCount;
        size++;
        return head;
    }

    /**
     * Finishes the records in {@code [start, end)}, and reports each record that becomes a head.
     */
    void finish(long start, long end, LongConsumer heads) {
        for (int i = indexFrom(start); i < entryCount && offsets[i] < end; i++) {
            Invariant.check(!has(i, FINISHED), "a record is finished twice");
            set(i, FINISHED);
            long next = has(i, HEAD) ? advance(i) : -1;
            if (next >= end) {
                heads.accept(next);
            }
        }
        if (size <= offsets.length / 2) {
            compact(size + size / 4);
        }
    }

    /**
     * Drops the finished records at the start of a chain, and returns the offset of its new head,
     * or -1.
     */
    private long advance(int head) {
        int at = head;
        while (has(at, FINISHED)) {
            size--;
            if (!has(at, FOLLOWED)) {
                return -1;
            }
            int next = indexFrom(links[at]);
            blocked.onAdvanced(offsets[at], offsets[next], has(next, FOLLOWED));
            set(next, HEAD);
            at = next;
        }
        return offsets[at];
    }

    /** Reports the records in {@code [start, end)} that follow another of their key. */
    void forEachBlocked(long start, long end, LongConsumer target) {
        for (int i = indexFrom(start); i < entryCount && offsets[i] < end; i++) {
            if (!has(i, HEAD)) {
                target.accept(offsets[i]);
            }
        }
    }

    boolean isBlocked(long offset) {
        int index = indexFrom(offset);
        return index < entryCount && offsets[index] == offset && !has(index, HEAD);
    }

    private int grownCapacity() {
        return size + Math.max(CAPACITY_MIN, size / 4);
    }

    private void compact(int capacity) {
        int kept = 0;
        for (int i = 0; i < entryCount; i++) {
            if (!hasLeft(i)) {
                offsets[kept] = offsets[i];
                links[kept] = links[i];
                flags[kept++] = flags[i];
            }
        }
        entryCount = kept;
        offsets = Arrays.copyOf(offsets, capacity);
        links = Arrays.copyOf(links, capacity);
        flags = Arrays.copyOf(flags, capacity);
        tails = new int[capacity + (capacity + 2) / 3];
        for (int i = 0; i < entryCount; i++) {
            if (!has(i, FOLLOWED)) {
                tails[slotOf(links[i])] = i + 1;
            }
        }
    }

    /** The slot that has this hash, or else a free one. */
    private int slotOf(long hash) {
        int slot = Math.floorMod(hash, tails.length);
        while (tails[slot] != 0 && links[tails[slot] - 1] != hash) {
            slot = (slot + 1) % tails.length;
        }
        return slot;
    }

    private int indexFrom(long offset) {
        int found = Arrays.binarySearch(offsets, 0, entryCount, offset);
        return found >= 0 ? found : -found - 1;
    }

    private boolean hasLeft(int index) {
        return has(index, HEAD) && has(index, FINISHED);
    }

    private boolean has(int index, int flag) {
        return (flags[index] & flag) != 0;
    }

    private void set(int index, int flag) {
        flags[index] = (byte) (flags[index] | flag);
    }

    /** Whether another record needs no more heap. */
    boolean hasRoom() {
        return entryCount < offsets.length || grownCapacity() <= offsets.length;
    }

    int size() {
        return size;
    }

    BlockedKeys blocked() {
        return blocked;
    }

    long heapBytes() {
        return (long) offsets.length * ENTRY_BYTES
                + (long) tails.length * Integer.BYTES
                + blocked.heapBytes();
    }
}
