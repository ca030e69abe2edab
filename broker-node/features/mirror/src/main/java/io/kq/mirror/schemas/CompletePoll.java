package io.kq.mirror.schemas;

import java.util.OptionalInt;
import java.util.Set;

/**
 * A poll of the source's registry that has copied all that it could find.
 *
 * @param reachedHighestId false if the registry does not tell it, so that any id may be in use
 * @param missingIds awaited ones that the poll has looked for, and has not copied
 */
record CompletePoll(long startNanos, boolean reachedHighestId, Set<Integer> missingIds) {

    /** Whether records may pass without their schemas, because those will not arrive. */
    boolean releases(OptionalInt awaitedId) {
        return reachedHighestId || awaitedId.stream().anyMatch(missingIds::contains);
    }
}
