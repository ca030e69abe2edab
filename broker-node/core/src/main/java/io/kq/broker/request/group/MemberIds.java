package io.kq.broker.request.group;

import io.kq.runtime.RandomSource;
import java.util.UUID;

/**
 * Generates member ids in Kafka's form, a name and a UUID. The UUID ensures that an id is never
 * reused (group rule 1). Thread-safe.
 */
final class MemberIds {

    private static final String DEFAULT_NAME = "consumer";

    /** Guarded by this. */
    private final RandomSource random;

    MemberIds(RandomSource random) {
        this.random = random;
    }

    synchronized String next(String name) {
        return of(name, random.nextUuid());
    }

    /** The id of a member that chose its own UUID (KIP-1082). */
    static String of(String name, UUID uuid) {
        return (name.isEmpty() ? DEFAULT_NAME : name) + "-" + uuid;
    }
}
