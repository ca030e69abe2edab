package io.kq.benchmark.compare.client;

import io.kq.client.ProducerConfig.Compression;
import java.time.Duration;

/** How a producer builds batches. Both clients get the same values. */
public record Batching(int bytesMax, Duration linger, Compression compression) {

    /** The defaults of Kafka's producer. */
    public static final Batching DEFAULT =
            new Batching(16 << 10, Duration.ofMillis(5), Compression.NONE);

    public static final Batching LARGE = new Batching(256 << 10, DEFAULT.linger, Compression.NONE);
    public static final Batching LZ4 =
            new Batching(DEFAULT.bytesMax, DEFAULT.linger, Compression.LZ4);
    public static final Batching NO_LINGER =
            new Batching(DEFAULT.bytesMax, Duration.ZERO, Compression.NONE);

    /** The linger lets batches fill, whose size counts after compression. */
    public static final Batching LARGE_ZSTD =
            new Batching(LARGE.bytesMax, Duration.ofSeconds(1), Compression.ZSTD);
}
