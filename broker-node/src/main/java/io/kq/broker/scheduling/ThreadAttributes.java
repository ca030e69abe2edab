package io.kq.broker.scheduling;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/** Linux's sched_setattr(2), by its number: the C library has a name for it only since 2.41. */
final class ThreadAttributes {
    private static final long SCHED_SETATTR =
            switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
                case "Linux amd64" -> 314;
                case "Linux aarch64" -> 274;
                default -> -1;
            };
    private static final long SCHED_GETATTR = SCHED_SETATTR + 1;
    private static final int SCHED_OTHER = 0;
    private static final int NICE_MAX = 19;

    // struct sched_attr, in its first version
    private static final int SIZE_BYTES = 48;
    private static final int POLICY_AT = 4;
    private static final int NICE_AT = 16;
    private static final int RUNTIME_AT = 24;

    private ThreadAttributes() {}

    /** Whether the calls' numbers are, on this system. */
    static boolean areKnown() {
        return SCHED_SETATTR >= 0;
    }

    /**
     * Leaves a thread for which an operator chose another policy. Older kernels ignore the slice,
     * and a refusal leaves the thread as it was. The class must be linked.
     *
     * @param nicerBy is added to its nice value
     */
    static void set(int threadId, Duration slice, int nicerBy) {
        byte[] attributes = new byte[SIZE_BYTES];
        ByteBuffer fields = ByteBuffer.wrap(attributes).order(ByteOrder.nativeOrder());
        if (syscall(SCHED_GETATTR, threadId, attributes, SIZE_BYTES, 0) == 0
                && fields.getInt(POLICY_AT) == SCHED_OTHER) {
            fields.putLong(RUNTIME_AT, slice.toNanos());
            fields.putInt(NICE_AT, Math.min(NICE_MAX, fields.getInt(NICE_AT) + nicerBy));
            syscall(SCHED_SETATTR, threadId, attributes, 0, 0);
        }
    }

    private static native long syscall(
            long number, long threadId, byte[] attributes, long third, long fourth);
}
