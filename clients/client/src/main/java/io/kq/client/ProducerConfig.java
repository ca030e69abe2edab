package io.kq.client;

import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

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

    /** A builder that starts from {@link #defaults}. */
    public static Builder builder() {
        return defaults().toBuilder();
    }

    /** A builder that starts from these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Sets the components by name. One thread at a time. */
    public static final class Builder {

        private Acks acks;

        /** Empty: whenever {@link #acks} allows it. */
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

        /** {@code acks}. Other than {@code ALL}, it turns off idempotence unless that is set. */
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
         * The settings so far.
         *
         * @throws IllegalArgumentException if one is out of range, or two contradict each other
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
