package io.kq.broker.config;

/** Settings for transactions, under Kafka's names; part of {@link KeyCatalog#ALL}. */
public final class TransactionKeys {

    public static final ConfigKey<Integer> MAX_TIMEOUT =
            ConfigKey.of(
                    "transaction.max.timeout.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "900000",
                    "The longest `transaction.timeout.ms` that a producer may use. An open"
                            + " transaction can block `read_committed` consumers for that long.");

    public static final ConfigKey<Integer> ID_EXPIRATION =
            ConfigKey.of(
                    "transactional.id.expiration.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "604800000",
                    "A coordinator removes a transactional id that has had no transaction for this"
                            + " long.");

    public static final ConfigKey<Integer> VERSION =
            ConfigKey.of(
                    "transaction.version",
                    ConfigType.integer(1, 2),
                    "2",
                    "The level of this feature that the node reports to Kafka clients. At 1, Java"
                            + " clients add partitions explicitly and lose the protection of"
                            + " KIP-890 against late requests. Give all nodes the same value.");

    private TransactionKeys() {}
}
