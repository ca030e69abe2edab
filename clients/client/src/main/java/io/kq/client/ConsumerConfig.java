package io.kq.client;

import java.util.Objects;

/**
 * The fetch settings of a consumer. Instances are immutable.
 *
 * @param partitionBytesMax the most data of one partition in one fetch response
 * @param prefetchBytesMax the most data that is in flight or buffered for {@code poll}, which the
 *     consumer grants to the brokers as flow-control credit
 * @param reset what the consumer does when its position is out of range
 * @param isolation which transactional records the consumer returns
 * @param rack the consumer's rack. It reads from an in-sync replica with this {@code rack.id} if
 *     there is one. If empty, it reads from leaders
 */
public record ConsumerConfig(
        int partitionBytesMax,
        long prefetchBytesMax,
        Reset reset,
        Isolation isolation,
        String rack) {

    /** Creates a config without a rack. */
    public ConsumerConfig(
            int partitionBytesMax, long prefetchBytesMax, Reset reset, Isolation isolation) {
        this(partitionBytesMax, prefetchBytesMax, reset, isolation, "");
    }

    /** Creates a config with {@link Isolation#READ_UNCOMMITTED} and without a rack. */
    public ConsumerConfig(int partitionBytesMax, long prefetchBytesMax, Reset reset) {
        this(partitionBytesMax, prefetchBytesMax, reset, Isolation.READ_UNCOMMITTED);
    }

    /** {@code isolation.level} */
    public enum Isolation {
        /** Returns all records, including those of open and aborted transactions. */
        READ_UNCOMMITTED,
        /**
         * Skips aborted records, and reads only up to the last stable offset, where the oldest open
         * transaction starts.
         */
        READ_COMMITTED
    }

    /**
     * What the consumer does when its position is out of range, as with {@code auto.offset.reset}.
     */
    public enum Reset {
        EARLIEST,
        LATEST,
        /** {@code poll} fails with OFFSET_OUT_OF_RANGE. */
        NONE
    }

    /**
     * Returns the defaults: 64 KiB per partition and response, 4 MiB of prefetch, and {@link
     * Reset#NONE}, so that records are never skipped silently.
     */
    public static ConsumerConfig defaults() {
        return new ConsumerConfig(64 * 1024, 4L * 1024 * 1024, Reset.NONE);
    }

    /** Returns a copy with another isolation level. */
    public ConsumerConfig withIsolation(Isolation level) {
        return new ConsumerConfig(partitionBytesMax, prefetchBytesMax, reset, level, rack);
    }

    /** Returns a copy with another rack. */
    public ConsumerConfig withRack(String rackId) {
        return new ConsumerConfig(
                partitionBytesMax,
                prefetchBytesMax,
                reset,
                isolation,
                Objects.requireNonNull(rackId));
    }

    /** A builder that starts from {@link #defaults}. */
    public static Builder builder() {
        return defaults().toBuilder();
    }

    /** A builder that starts from these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Builds a {@link ConsumerConfig}. Not thread-safe. */
    public static final class Builder {

        private int partitionBytesMax;
        private long prefetchBytesMax;
        private Reset reset;
        private Isolation isolation;
        private String rack;

        private Builder(ConsumerConfig from) {
            partitionBytesMax = from.partitionBytesMax;
            prefetchBytesMax = from.prefetchBytesMax;
            reset = from.reset;
            isolation = from.isolation;
            rack = from.rack;
        }

        /** {@code max.partition.fetch.bytes} */
        public Builder partitionBytesMax(int value) {
            partitionBytesMax = value;
            return this;
        }

        /** {@code fetch.max.bytes} */
        public Builder prefetchBytesMax(long value) {
            prefetchBytesMax = value;
            return this;
        }

        /** {@code auto.offset.reset} */
        public Builder reset(Reset value) {
            reset = Objects.requireNonNull(value);
            return this;
        }

        /** {@code isolation.level} */
        public Builder isolation(Isolation value) {
            isolation = Objects.requireNonNull(value);
            return this;
        }

        /** {@code client.rack} */
        public Builder rack(String value) {
            rack = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Builds the config.
         *
         * @throws IllegalArgumentException if a size is not positive
         */
        public ConsumerConfig build() {
            Sizes.requirePositive("partitionBytesMax", partitionBytesMax);
            Sizes.requirePositive("prefetchBytesMax", prefetchBytesMax);
            return new ConsumerConfig(partitionBytesMax, prefetchBytesMax, reset, isolation, rack);
        }
    }
}
