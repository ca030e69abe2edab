package io.kq.broker.kafka;

/**
 * The release of Kafka that kq reports to tools, which enable features by it. 4.0 has KIP-848 and
 * transaction version 2; tools find later features, such as streams groups, by their own levels.
 */
public final class KafkaRelease {

    /** As {@code inter.broker.protocol.version} had it. */
    public static final String NAME = "4.0-IV3";

    /** The same as a level of Kafka's feature {@code metadata.version}. */
    public static final int METADATA_VERSION = 25;

    private KafkaRelease() {}
}
