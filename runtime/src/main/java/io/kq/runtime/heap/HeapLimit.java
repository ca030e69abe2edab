package io.kq.runtime.heap;

/**
 * The limit of each store and each kind of work, as a divisor of the heap size. Together they
 * exceed the heap: {@link StoreHeap} and {@link RequestHeap} bound their sums.
 */
public enum HeapLimit {
    /** An idle replica takes 3.6 KB, and 8.6 KB with a producer and a consumer group. */
    REPLICAS(16 << 10),
    PARTITIONS(4 << 10),
    /** An ACL, user or quota takes some hundred bytes, and about 2 KB with the longest names. */
    ACCESS_RULES(16 << 10),
    FETCH_SESSION_PARTITIONS(16 * HeapCost.FETCH_SESSION_PARTITION),
    /** Half of the heap, with 64 KiB unread in each. */
    FETCH_STREAMS(128 << 10),
    OFFSET_BYTES(4),
    SHARE_STORE_BYTES(32),
    /** Enough for a million ordered records that wait. */
    SHARE_RECORD_BYTES(8),
    /** One record at a time, which is in the heap up to four times. */
    DEAD_LETTER_COPY_BYTES(32, 4 << 20),
    SCHEMA_REGISTRY_BYTES(16),
    PARSED_SCHEMA_BYTES(16),
    /** At least one schema of the maximum length. */
    WAITING_SCHEMA_BYTES(32, 8 << 20),
    PARSING_BYTES(8),
    DECOMPRESSION_BYTES(4),
    DISK_READ_BYTES(32),
    UNCONFIRMED_BATCH_BYTES(16),
    KAFKA_FRAME_BYTES(2),
    /** Enough to name every partition of the broker, or every topic of the cluster. */
    KAFKA_REQUEST_BYTES(8),
    KAFKA_RESPONSE_BYTES(8),
    GRPC_REQUEST_BYTES(4),
    /** In direct memory, which the heap size also bounds. */
    GRPC_INCOMING_BYTES(4),
    MIRROR_FETCH_BYTES(64),
    /** An unmatched key takes about 100 bytes. */
    MIRROR_COMPARED_KEYS(4 << 10),
    HTTP_BYTES(32, 4 << 20);

    private final int divisor;
    private final long minimum;

    HeapLimit(int divisor) {
        this(divisor, 0);
    }

    HeapLimit(int divisor, long minimum) {
        this.divisor = divisor;
        this.minimum = minimum;
    }

    /** This limit with a heap of that size. */
    public long of(long heapBytes) {
        return Math.max(minimum, heapBytes / divisor);
    }
}
