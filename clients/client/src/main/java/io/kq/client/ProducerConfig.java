package io.kq.client;

import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The batching and durability settings of a producer. Instances are immutable.
 *
 * @param acks when a send is acknowledged
 * @param idempotent whether retries are deduplicated; requires {@link Acks#ALL}
 * @param linger the longest time that a batch waits for more records. A batch waits only if records
 *     arrive fast enough for at least five to join it in that time, so a single record is sent
 *     immediately. Zero never waits, which is up to a millisecond faster, but costs the cluster
 *     several times the CPU at ten thousand records a second
 * @param batchBytesMax the size at which a batch is sent immediately
 * @param bufferBytesMax the size of the buffer for unsent records; {@code send} blocks while it is
 *     full
 * @param blockMax how long {@code send} blocks for buffer space or for metadata
 * @param deliveryTimeout the time after which an unacknowledged send fails. While the leader
 *     throttles the client, neither this timeout nor the wait for buffer space expires, so
 *     exceeding a quota slows a producer down but loses no records
 * @param compression the codec for batches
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

    /** When a send is acknowledged, as with Kafka's {@code acks} of 0, 1 and all. */
    public enum Acks {
        NONE,
        LEADER,
        ALL
    }

    /** The compression codecs for batches. */
    public enum Compression {
        NONE,
        GZIP,
        SNAPPY,
        LZ4,
        ZSTD
    }

    /**
     * Returns the defaults: acks=all, idempotence, a linger of 1 ms, 256 KiB batches, a 32 MiB
     * buffer, 60 s to block, a delivery timeout of 120 s, and no compression.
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

    /** A builder that starts from {@link #defaults}. */
    public static Builder builder() {
        return defaults().toBuilder();
    }

    /** A builder that starts from these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Builds a {@link ProducerConfig}. Not thread-safe. */
    public static final class Builder {

        private Acks acks;

        /** If empty, the producer is idempotent whenever {@link #acks} allows it. */
        private Optional<Boolean> idempotent;

        private Duration linger;
        private int batchBytesMax;
        private long bufferBytesMax;
        private Duration blockMax;
        private Duration deliveryTimeout;
        private Compression compression;

        private Builder(ProducerConfig from) {
            acks = from.acks;
            idempotent =
                    from.acks == Acks.ALL && !from.idempotent
                            ? Optional.of(false)
                            : Optional.empty();
            linger = from.linger;
            batchBytesMax = from.batchBytesMax;
            bufferBytesMax = from.bufferBytesMax;
            blockMax = from.blockMax;
            deliveryTimeout = from.deliveryTimeout;
            compression = from.compression;
        }

        /**
         * Sets {@code acks}. A value other than {@code ALL} turns off idempotence, unless that is
         * set explicitly.
         */
        public Builder acks(Acks value) {
            acks = Objects.requireNonNull(value);
            return this;
        }

        /** {@code enable.idempotence} */
        public Builder idempotent(boolean value) {
            idempotent = Optional.of(value);
            return this;
        }

        /** {@code linger.ms} */
        public Builder linger(Duration value) {
            linger = Objects.requireNonNull(value);
            return this;
        }

        /** {@code batch.size} */
        public Builder batchBytesMax(int value) {
            batchBytesMax = value;
            return this;
        }

        /** {@code buffer.memory} */
        public Builder bufferBytesMax(long value) {
            bufferBytesMax = value;
            return this;
        }

        /** {@code max.block.ms} */
        public Builder blockMax(Duration value) {
            blockMax = Objects.requireNonNull(value);
            return this;
        }

        /** {@code delivery.timeout.ms} */
        public Builder deliveryTimeout(Duration value) {
            deliveryTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** {@code compression.type} */
        public Builder compression(Compression value) {
            compression = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Builds the config.
         *
         * @throws IllegalArgumentException if a setting is out of range, or two settings conflict
         */
        public ProducerConfig build() {
            Sizes.requirePositive("batchBytesMax", batchBytesMax);
            Sizes.requirePositive("bufferBytesMax", bufferBytesMax);
            return new ProducerConfig(
                    acks,
                    idempotent.orElse(acks == Acks.ALL),
                    linger,
                    batchBytesMax,
                    bufferBytesMax,
                    blockMax,
                    deliveryTimeout,
                    compression);
        }
    }
}
