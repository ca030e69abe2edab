package io.kq.broker.config;

import io.kq.metadata.record.FeatureLevel;

/**
 * Settings for the members of groups that use the Kafka protocol; part of {@link KeyCatalog#ALL}.
 * They have Kafka's names, and take effect on the voter that coordinates the group.
 */
public final class GroupKeys {

    private static final int HOUR_MILLIS = 3_600_000;

    public static final ConfigKey<Integer> INITIAL_REBALANCE_DELAY =
            ConfigKey.of(
                    "group.initial.rebalance.delay.ms",
                    ConfigType.integer(0, HOUR_MILLIS),
                    "3000",
                    "How long an empty classic group waits for more members before its first"
                            + " rebalance.");

    public static final ConfigKey<Integer> MAX_SIZE =
            ConfigKey.of(
                    "group.max.size",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "2147483647",
                    "The maximum number of members in a classic group.");

    public static final ConfigKey<Integer> MIN_SESSION_TIMEOUT =
            ConfigKey.of(
                    "group.min.session.timeout.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "6000",
                    "The shortest `session.timeout.ms` that a member of a classic group may use.");

    public static final ConfigKey<Integer> MAX_SESSION_TIMEOUT =
            ConfigKey.of(
                    "group.max.session.timeout.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "1800000",
                    "The longest `session.timeout.ms` that a member of a classic group may use.");

    public static final ConfigKey<Boolean> CONSUMER_ENABLED =
            ConfigKey.of(
                    "group.consumer.enabled",
                    ConfigType.flag(),
                    "true",
                    "Whether Kafka consumers may use `group.protocol=consumer` (KIP-848). If not,"
                            + " they fail with UNSUPPORTED_VERSION, as with Kafka's"
                            + " `group.version=0`. Classic and gRPC members are not affected.");

    public static final ConfigKey<Integer> CONSUMER_SESSION_TIMEOUT =
            ConfigKey.of(
                    "group.consumer.session.timeout.ms",
                    ConfigType.integer(500, HOUR_MILLIS),
                    "45000",
                    "A Kafka consumer with `group.protocol=consumer` is removed from its group"
                            + " after this long without a heartbeat.");

    public static final ConfigKey<Integer> CONSUMER_HEARTBEAT_INTERVAL =
            ConfigKey.of(
                    "group.consumer.heartbeat.interval.ms",
                    ConfigType.integer(10, HOUR_MILLIS),
                    "1000",
                    "How often such a consumer sends a heartbeat while its assignment is stable."
                            + " Unless it is set, clients other than Kafka's Java client get 5000,"
                            + " because librdkafka also uses it as the timeout of a heartbeat."
                            + " At most a third of its session timeout is used.");

    public static final ConfigKey<Integer> CONSUMER_ASSIGNMENT_INTERVAL =
            ConfigKey.of(
                    "group.consumer.assignment.interval.ms",
                    ConfigType.integer(0, 15_000),
                    "1000",
                    "The shortest time between two target assignments of a group whose members all"
                            + " use `group.protocol=consumer`. Changes within that time share one"
                            + " rebalance.");

    public static final ConfigKey<Boolean> CONSUMER_OFFSET_RESET =
            ConfigKey.absent(
                            "group.consumer.offset.reset.enable",
                            ConfigType.flag(),
                            "Whether `auto.offset.reset` also applies to partitions and topics that"
                                + " are created after a group with `group.protocol=consumer`"
                                + " subscribed, as in Kafka. If not, the group reads them from"
                                + " offset 0, as gRPC groups do. A change applies when a group is"
                                + " restarted.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_3,
                            "Applies `auto.offset.reset` to new partitions of KIP-848 groups, as"
                                    + " Kafka does");

    private GroupKeys() {}
}
