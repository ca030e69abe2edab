package io.kq.client;

import io.kq.runtime.Waits;
import java.time.Duration;

/**
 * How a producer batches and what an acknowledgement means.
 *
 * @param acks when a send is acknowledged
 * @param idempotent retries never write twice; with {@link Acks#ALL} only
 * @param linger longest wait of a batch for more records. It waits only where they come so densely
 *     that at least five would join in that time; a lone record goes at once. Zero: never for that,
 *     which is up to a millisecond faster and costs a cluster several times the CPU at ten thousand
 *     records a second
 * @param batchBytesMax size at which a batch is sent at once
 * @param bufferBytesMax records that wait to be sent; a full buffer makes {@code send} wait
 * @param blockMax how long {@code send} waits for room or for metadata
 * @param deliveryTimeout after it a send that is not acknowledged fails. While the leader holds the
 *     client to a quota it does not pass, and neither does {@code blockMax} for room: who is over a
 *     quota is slow, and loses nothing
 * @param compression of batches
 */
public record ProducerConfig(
        Acks acks,
        boolean idempotent,
        Duration linger,
        int batchBytesMax,
        long bufferBytesMax,
        Duration blockMax,
        Duration deliveryTimeout,
        Compression compression) {

    public ProducerConfig {
        if (idempotent && acks != Acks.ALL) {
            throw new IllegalArgumentException("an idempotent producer requires acks=all");
        }
        linger = Waits.bounded("linger", linger);
        blockMax = Waits.bounded("blockMax", blockMax);
        deliveryTimeout = Waits.bounded("deliveryTimeout", deliveryTimeout);
    }

    /** When a send is acknowledged. */
    public enum Acks {
        NONE,
        LEADER,
        ALL
    }

    /** Codecs of batches. */
    public enum Compression {
        NONE,
        GZIP,
        SNAPPY,
        LZ4,
        ZSTD
    }

    /**
     * acks=all, idempotent, 1 ms of linger, 256 KiB batches, 32 MiB buffer, 60 s to block, 120 s to
     * deliver, no compression.
     */
    public static ProducerConfig defaults() {
        return new ProducerConfig(
                Acks.ALL,
                true,
                Duration.ofMillis(1),
                256 * 1024,
                32L * 1024 * 1024,
                Duration.ofSeconds(60),
                Duration.ofSeconds(120),
                Compression.NONE);
    }
}
