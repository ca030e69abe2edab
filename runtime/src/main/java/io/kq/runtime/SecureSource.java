package io.kq.runtime;

import java.security.SecureRandom;
import java.util.UUID;

/** Chance from the system. Any thread. */
final class SecureSource implements RandomSource {

    /** Made at the first draw: a command that only reads is spared the security providers. */
    private static final class Shared {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    @Override
    public int nextInt(int bound) {
        return Shared.RANDOM.nextInt(bound);
    }

    @Override
    public long nextLong() {
        return Shared.RANDOM.nextLong();
    }

    @Override
    public UUID nextUuid() {
        return UUID.randomUUID(); // as secure, and one draw instead of four
    }
}
