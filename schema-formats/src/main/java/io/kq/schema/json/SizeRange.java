package io.kq.schema.json;

import java.util.Optional;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** How many characters, items or properties a value may have. Both ends are inclusive. */
record SizeRange(int min, int max, String unit) {

    /** Empty if the two keywords allow any size. */
    static Optional<SizeRange> of(Definition schema, String min, String max, String unit) {
        return Optional.of(
                        new SizeRange(
                                schema.count(min, 0), schema.count(max, Integer.MAX_VALUE), unit))
                .filter(range -> range.min > 0 || range.max < Integer.MAX_VALUE);
    }

    /** The keyword that applies this range to the values of a type. */
    Keyword of(JsonType type, ToIntBiFunction<JsonText, Integer> size) {
        Keyword keyword = (run, value, evaluated) -> check(size.applyAsInt(run.text(), value));
        return keyword.onlyFor(type);
    }

    @Nullable Violation check(int size) {
        if (size >= min && size <= max) {
            return null;
        }
        return Violation.of(() ->
                (size < min ? "expected at least " + min : "expected at most " + max)
                        + " "
                        + unit
                        + ", found "
                        + size);
    }
}
