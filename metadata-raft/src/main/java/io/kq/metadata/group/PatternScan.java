package io.kq.metadata.group;

import com.google.re2j.Pattern;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** One pattern's progress through the {@link TopicNames}, and its matches so far. Single thread. */
final class PatternScan {

    /** Compiling an instruction takes as long as running it about this often. */
    private static final int COMPILE_STEPS = 50;

    private static final int FIXED_BYTES = 200;

    private final String expression;

    /** The matches' positions as a bitmap without its zero words: most patterns match few names. */
    private long[] words = {};

    private int[] wordIndexes = {};
    private int wordCount;

    /** Kept only between the steps of one scan: it can be a hundred times the size of its text. */
    private @Nullable Pattern compiled;

    private int scanned;
    private int programSize;

    PatternScan(String expression) {
        this.expression = expression;
    }

    boolean isComplete(TopicNames names) {
        return scanned >= names.size();
    }

    /** Proportional to the worst case of the work that is left. */
    long remainingCost(TopicNames names) {
        return (long) (names.size() - scanned) * programSize;
    }

    /**
     * Matches further names, at least one, until about {@code stepsMax} are spent. A step is one
     * instruction of the pattern for one character, which bounds RE2's work.
     *
     * @return the steps spent
     */
    long advance(TopicNames names, long stepsMax) {
        Pattern pattern = compiled == null ? PatternSyntax.compile(expression) : compiled;
        programSize = pattern.programSize();
        long steps = compiled == null ? (long) COMPILE_STEPS * programSize : 0;
        do {
            String name = names.inOrder().get(scanned);
            if (pattern.matches(name)) {
                add(scanned);
            }
            scanned++;
            steps += (name.length() + 1L) * programSize;
        } while (steps < stepsMax && !isComplete(names));
        compiled = isComplete(names) ? null : pattern;
        return steps;
    }

    /** Frees the compiled pattern. The next {@link #advance} compiles it again. */
    void suspend() {
        compiled = null;
    }

    private void add(int position) {
        int index = position / Long.SIZE;
        if (wordCount == 0 || wordIndexes[wordCount - 1] != index) {
            if (wordCount == words.length) {
                int capacity = wordCount + wordCount / 4 + 1;
                words = Arrays.copyOf(words, capacity);
                wordIndexes = Arrays.copyOf(wordIndexes, capacity);
            }
            wordIndexes[wordCount++] = index;
        }
        words[wordCount - 1] |= 1L << (position % Long.SIZE);
    }

    /** The positions of the names that have matched. */
    BitSet matches() {
        long[] all = new long[wordCount == 0 ? 0 : wordIndexes[wordCount - 1] + 1];
        for (int i = 0; i < wordCount; i++) {
            all[wordIndexes[i]] = words[i];
        }
        return BitSet.valueOf(all);
    }

    long heapBytes() {
        return FIXED_BYTES
                + 2L * expression.length()
                + (long) words.length * (Long.BYTES + Integer.BYTES);
    }
}
