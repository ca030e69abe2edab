package io.kq.broker.kafka.codec;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Estimates the work that Kafka's keyed collections do for the arrays of one request. They are hash
 * tables with linear probing. To grow, they remove each element and place the rest of its cluster
 * again, which takes cubic time for keys that collide: minutes for a few thousand.
 */
final class TableCost {

    /** For the sum of the cubes of how often each hash code occurs: about 400 equal keys. */
    private static final long REPETITIONS_MAX = 1 << 26;

    /**
     * Of the order of the decoder's time limit. It cannot be much lower, because ordinary numbered
     * names form clusters too, and a few thousand of them can reach a third of this.
     */
    private static final long PROBES_MAX = 2_000_000_000;

    private static final int CAPACITY_MIN = 5;

    private long repetitions;
    private long probes;

    /**
     * Counts one array.
     *
     * @param hashes of its keys, in order
     * @throws IllegalArgumentException the arrays so far cost too much
     */
    void add(int[] hashes) {
        countRepetitions(hashes);
        // The decoder sizes a table for its array. A table of a response starts empty.
        fill(hashes, capacityFor(hashes.length));
        fill(hashes, capacityFor(0));
    }

    private void countRepetitions(int[] hashes) {
        int[] sorted = hashes.clone();
        Arrays.sort(sorted);
        long earlier = 0;
        for (int i = 1; i < sorted.length; i++) {
            earlier = sorted[i] == sorted[i - 1] ? earlier + 1 : 0;
            repetitions += 3 * earlier * earlier;
            require(repetitions <= REPETITIONS_MAX);
        }
    }

    private static int capacityFor(int count) {
        return Math.max(CAPACITY_MIN, 2 * count + 1);
    }

    /** A table grows just before it is half full, so even one that was sized for it grows once. */
    private void fill(int[] hashes, int initialCapacity) {
        int count = 0;
        for (int capacity = initialCapacity;
                count < hashes.length;
                capacity = capacityFor(capacity)) {
            count = Math.min(hashes.length, capacity / 2 - 1);
            BitSet taken = new BitSet(capacity);
            int[] distances = new int[capacity];
            for (int i = 0; i < count; i++) {
                insert(hashes[i], taken, distances);
            }
            if (count < hashes.length) {
                grow(taken, distances);
            }
        }
    }

    /** Records for the element's slot how far it is from the slot of its hash code. */
    private void insert(int hash, BitSet taken, int[] distances) {
        int capacity = distances.length;
        int home = (hash & Integer.MAX_VALUE) % capacity;
        int slot = taken.nextClearBit(home);
        if (slot == capacity) {
            slot = taken.nextClearBit(0);
        }
        taken.set(slot);
        distances[slot] = Math.floorMod(slot - home, capacity);
        charge(distances[slot]);
    }

    /** At worst, an element is placed again once for each element before it in its cluster. */
    private void grow(BitSet taken, int[] distances) {
        int start = taken.nextClearBit(0);
        long before = 0;
        for (int i = 0; i < distances.length; i++) {
            int slot = (start + i) % distances.length;
            if (taken.get(slot)) {
                charge(before * (1 + distances[slot]));
                before++;
            } else {
                before = 0;
            }
        }
    }

    private void charge(long count) {
        probes += count;
        require(probes <= PROBES_MAX);
    }

    private static void require(boolean affordable) {
        if (!affordable) {
            throw new IllegalArgumentException("the request has too many equal or colliding keys");
        }
    }
}
