package io.kq.benchmark.compare.client;

import java.time.Duration;

/** How a producer builds batches. Both clients get the same values. */
public record Batching(int bytesMax, Duration linger, boolean lz4) {

    /** The defaults of Kafka's producer. */
    public static final Batching DEFAULT = new Batching(16 << 10, Duration.ofMillis(5), false);

    public static final Batching LARGE = new Batching(256 << 10, DEFAULT.linger, false);
    public static final Batching LZ4 = new Batching(DEFAULT.bytesMax, DEFAULT.linger, true);
    public static final Batching NO_LINGER = new Batching(DEFAULT.bytesMax, Duration.ZERO, false);
}
