package io.kq.mirror.fetch;

import java.util.OptionalLong;
import java.util.function.IntPredicate;

/**
 * What a node knows of the schemas that a mirror has copied. Immutable.
 *
 * @param required false if the mirror's records need not wait for schemas
 * @param ids those that this cluster's registry is known to have
 * @param completeNanos by this node's clock, a time whose schemas have all been copied
 */
public record CopiedSchemas(boolean required, IntPredicate ids, OptionalLong completeNanos) {

    public static final CopiedSchemas NOT_REQUIRED =
            new CopiedSchemas(false, id -> false, OptionalLong.empty());

    /** Whether they include all that the source had registered by this time. */
    boolean covers(long nanos) {
        return completeNanos.isPresent() && completeNanos.getAsLong() - nanos > 0;
    }
}
