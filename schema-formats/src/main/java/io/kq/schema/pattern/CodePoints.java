package io.kq.schema.pattern;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** An immutable set of code points. */
final class CodePoints {

    static final CodePoints ALL = range(0, Character.MAX_CODE_POINT);
    static final CodePoints DIGITS = range('0', '9');
    static final CodePoints SPACES = union(List.of(range('\t', '\r'), of(' ')));
    static final CodePoints WORD =
            union(List.of(DIGITS, range('A', 'Z'), of('_'), range('a', 'z')));
    static final CodePoints LINE_BREAKS =
            union(List.of(of('\n'), of('\r'), of(0x85), range(0x2028, 0x2029)));

    /** Ascending. Each even position starts a range, and the next one ends it, exclusively. */
    private final int[] bounds;

    private CodePoints(int... bounds) {
        this.bounds = bounds;
    }

    static CodePoints of(int point) {
        return range(point, point);
    }

    static CodePoints range(int first, int last) {
        return new CodePoints(first, last + 1);
    }

    static CodePoints union(List<CodePoints> sets) {
        long[] ranges =
                sets.stream()
                        .flatMapToLong(set ->
                                IntStream.range(0, set.rangeCount()).mapToLong(set::packedRange))
                        .sorted()
                        .toArray();
        int[] bounds = new int[2 * ranges.length];
        int size = 0;
        for (long range : ranges) {
            int start = (int) (range >> Integer.SIZE);
            if (size > 0 && start <= bounds[size - 1]) {
                bounds[size - 1] = Math.max(bounds[size - 1], (int) range);
            } else {
                bounds[size++] = start;
                bounds[size++] = (int) range;
            }
        }
        return new CodePoints(Arrays.copyOf(bounds, size));
    }

    private long packedRange(int range) {
        return ((long) bounds[2 * range] << Integer.SIZE) | bounds[2 * range + 1];
    }

    CodePoints complement() {
        // A bound that both sets have cancels out, and any other becomes a bound of the result.
        return new CodePoints(
                IntStream.concat(
                                Arrays.stream(bounds).filter(bound -> !ALL.hasBound(bound)),
                                Arrays.stream(ALL.bounds).filter(bound -> !hasBound(bound)))
                        .sorted()
                        .toArray());
    }

    private boolean hasBound(int bound) {
        return Arrays.binarySearch(bounds, bound) >= 0;
    }

    boolean contains(int point) {
        int found = Arrays.binarySearch(bounds, point);
        return found >= 0 ? found % 2 == 0 : (-found - 1) % 2 == 1;
    }

    int rangeCount() {
        return bounds.length / 2;
    }

    int first(int range) {
        return bounds[2 * range];
    }

    int last(int range) {
        return bounds[2 * range + 1] - 1;
    }
}
