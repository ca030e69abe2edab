package io.kq.metadata.placement;

import java.util.Collections;
import java.util.List;

/**
 * Irregular but repeatable choices (SplitMix64). Seeded from the image, it breaks ties without
 * making a decision depend on anything else. One thread.
 */
public final class Shuffler {

    private long state;

    public Shuffler(long seed) {
        this.state = seed;
    }

    /** A number in {@code [0, bound)}. */
    int nextInt(int bound) {
        state += 0x9e3779b97f4a7c15L;
        long mixed = (state ^ (state >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return Math.floorMod(mixed ^ (mixed >>> 31), bound);
    }

    /** Reorders the list in place. */
    public void shuffle(List<?> list) {
        for (int i = list.size() - 1; i > 0; i--) {
            Collections.swap(list, i, nextInt(i + 1));
        }
    }
}
