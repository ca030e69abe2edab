package io.kq.client;

import java.util.Objects;

/**
 * How a consumer fetches.
 *
 * @param partitionBytesMax data of one partition in one message
 * @param prefetchBytesMax data on its way or waiting for {@code poll}: the credit granted to the
 *     brokers
 * @param reset what follows when a position no longer exists
 * @param isolation which records of transactions it returns
 * @param rack where the consumer runs: it reads from an in-sync replica with this {@code rack.id}
 *     if there is one. Empty: from leaders
 */
public record ConsumerConfig(
        int partitionBytesMax,
        long prefetchBytesMax,
        Reset reset,
        Isolation isolation,
        String rack) {

    /** Without a rack. */
    public ConsumerConfig(
            int partitionBytesMax, long prefetchBytesMax, Reset reset, Isolation isolation) {
        this(partitionBytesMax, prefetchBytesMax, reset, isolation, "");
    }

    /** With {@link Isolation#READ_UNCOMMITTED}. */
    public ConsumerConfig(int partitionBytesMax, long prefetchBytesMax, Reset reset) {
        this(partitionBytesMax, prefetchBytesMax, reset, Isolation.READ_UNCOMMITTED);
    }

    /** {@code isolation.level} */
    public enum Isolation {
        /** Also the records of open and aborted transactions. */
        READ_UNCOMMITTED,
        /**
         * No aborted records. A partition ends at its last stable offset, before its oldest open
         * transaction.
         */
        READ_COMMITTED
    }

    /** What follows when a position no longer exists. */
    public enum Reset {
        EARLIEST,
        LATEST,
        /** {@code poll} fails with OFFSET_OUT_OF_RANGE. */
        NONE
    }

    /** 64 KiB a message, 4 MiB ahead, and no silent jump. */
    public static ConsumerConfig defaults() {
        return new ConsumerConfig(64 * 1024, 4L * 1024 * 1024, Reset.NONE);
    }

    /** The same with another isolation level. */
    public ConsumerConfig withIsolation(Isolation level) {
        return new ConsumerConfig(partitionBytesMax, prefetchBytesMax, reset, level, rack);
    }

    /** The same in another rack. */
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

    /** Sets the components by name. One thread at a time. */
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
         * The settings so far.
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
