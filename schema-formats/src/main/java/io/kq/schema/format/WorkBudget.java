package io.kq.schema.format;

import io.kq.protocol.schema.RegistryError;
import java.util.function.Supplier;

/**
 * Limits an algorithm whose cost a small input can inflate. It counts steps and not time, so that
 * every node reaches the same verdict. One thread.
 */
public final class WorkBudget {

    private static final long COMPARISON_STEPS = 2_000_000;
    private static final long PAYLOAD_STEPS = 100_000;
    private static final long STEPS_PER_BYTE = 100;

    private final Supplier<RuntimeException> exhausted;
    private long steps;

    private WorkBudget(long steps, Supplier<RuntimeException> exhausted) {
        this.steps = steps;
        this.exhausted = exhausted;
    }

    /** For comparing two schemas. */
    public static WorkBudget forComparison() {
        return new WorkBudget(
                COMPARISON_STEPS,
                () ->
                        RegistryError.SCHEMA_TOO_LARGE.because(
                                "The schemas are too complex to compare: the check needs more than "
                                        + COMPARISON_STEPS
                                        + " steps."));
    }

    /** For reading or writing one payload of this size. */
    public static WorkBudget forPayload(int bytes) {
        return new WorkBudget(
                PAYLOAD_STEPS + STEPS_PER_BYTE * bytes,
                () -> PayloadProblem.limit("too expensive to check for its size"));
    }

    /** Counts steps, and throws if there are too many. */
    public void spend(int count) {
        steps -= count;
        if (steps < 0) {
            throw exhausted.get();
        }
    }
}
