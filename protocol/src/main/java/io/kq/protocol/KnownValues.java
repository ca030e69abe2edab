package io.kq.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Handles the constants of an enum other than {@code UNKNOWN}. That constant stands for a value in
 * a newer node's response, so it must never be accepted as input, sent or stored.
 */
public final class KnownValues {

    private KnownValues() {}

    /** Returns the known constants, in declaration order. */
    public static <E extends Enum<E>> List<E> of(Class<E> type) {
        return Arrays.stream(type.getEnumConstants()).filter(KnownValues::isKnown).toList();
    }

    public static boolean isKnown(Enum<?> value) {
        return !value.name().equals("UNKNOWN");
    }

    /** Returns the known constant with exactly this name. */
    public static <E extends Enum<E>> Optional<E> find(Class<E> type, String name) {
        return of(type).stream().filter(value -> value.name().equals(name)).findFirst();
    }

    /**
     * As {@link Enum#valueOf}.
     *
     * @throws IllegalArgumentException also for {@code UNKNOWN}
     */
    public static <E extends Enum<E>> E parse(Class<E> type, String name) {
        E value = Enum.valueOf(type, name);
        if (!isKnown(value)) {
            throw new IllegalArgumentException(problem(value));
        }
        return value;
    }

    /**
     * Returns the value.
     *
     * @throws RejectedException INVALID_ARGUMENT for {@code UNKNOWN}
     */
    public static <E extends Enum<E>> E requireKnown(E value) {
        if (!isKnown(value)) {
            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, problem(value));
        }
        return value;
    }

    private static String problem(Enum<?> value) {
        return "This version of kq does not know that "
                + value.getDeclaringClass().getSimpleName()
                + ".";
    }
}
