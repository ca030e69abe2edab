package io.kq.log;

/**
 * The thresholds at which a replica starts a background fsync, which no acknowledgement waits for:
 * Kafka's {@code flush.messages} and {@code flush.ms}.
 *
 * @param recordCountMax an fsync starts when this many records are unsynced
 * @param delayMillisMax an fsync starts this long after a record was appended
 */
public record FlushInterval(long recordCountMax, long delayMillisMax) {

    /** Kafka's default: only the store's own periodic sync applies. */
    public static final FlushInterval NEVER = new FlushInterval(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Whether it asks for an fsync after every append, which is what {@code flush=fsync} does. */
    public boolean isEveryAppend() {
        return recordCountMax == 1 || delayMillisMax == 0;
    }
}
