package io.kq.broker.config;

import io.kq.metadata.balance.BalanceConfig;
import java.time.Duration;

/** Settings of the balancer; part of {@link KeyCatalog#ALL}. */
public final class BalancerKeys {

    public static final ConfigKey<Boolean> BOOTSTRAP_AUTOMATIC =
            ConfigKey.of(
                    "balancer.bootstrap.automatic",
                    ConfigType.flag(),
                    "true",
                    "Whether a new cluster balances itself. It is read once, at cluster bootstrap."
                            + " Later, use `kq cluster balance --automatic`.");

    public static final ConfigKey<Duration> SETTLE_TIME =
            ConfigKey.of(
                            "balancer.settle.time",
                            ConfigType.duration(Duration.ZERO, Duration.ofDays(1), "0 .. 1d"),
                            "5m",
                            "How long all brokers must have been up before the balancer evens them"
                                    + " out. Keep it above the pause between two nodes of a rolling"
                                    + " restart.")
                    .asClusterWide();

    public static final ConfigKey<Duration> DOWN_TIMEOUT =
            ConfigKey.of(
                            "balancer.broker.down.timeout",
                            ConfigType.duration(
                                    Duration.ofSeconds(1), Duration.ofDays(365), "1s .. 365d"),
                            "30m",
                            "How long a broker must be down before the balancer replaces its"
                                    + " replicas.")
                    .asClusterWide();

    public static final ConfigKey<Duration> MOVE_TIMEOUT =
            ConfigKey.of(
                            "balancer.move.timeout",
                            ConfigType.duration(
                                    Duration.ofSeconds(5), Duration.ofDays(365), "5s .. 365d"),
                            "15m",
                            "How long a move may make no progress before the balancer reverts it."
                                    + " Its target then gets no replicas for the same time.")
                    .asClusterWide();

    public static final ConfigKey<Integer> TOLERANCE_PERCENT =
            ConfigKey.of(
                            "balancer.tolerance.percent",
                            ConfigType.integer(1, 100),
                            "10",
                            "The difference between two brokers' replica or leader counts, in"
                                + " percent of the mean, above which a run starts. For disk use it"
                                + " is twice this.")
                    .asClusterWide();

    public static final ConfigKey<Integer> DISK_MAX_PERCENT =
            ConfigKey.of(
                            "balancer.disk.max.percent",
                            ConfigType.integer(1, 99),
                            "80",
                            "The balancer fills no disk beyond this. Halfway from here to 100%, it"
                                    + " moves replicas off the broker.")
                    .asClusterWide();

    public static final ConfigKey<Integer> MAX_MOVES =
            ConfigKey.of(
                            "balancer.max.moves",
                            ConfigType.integer(1, 500),
                            "20",
                            "The number of partitions that the balancer moves at a time.")
                    .asClusterWide();

    public static final ConfigKey<Integer> MAX_MOVES_PER_BROKER =
            ConfigKey.of(
                            "balancer.max.moves.per.broker",
                            ConfigType.integer(1, 500),
                            "4",
                            "The number of replicas that the balancer copies to one broker at a"
                                    + " time.")
                    .asClusterWide();

    public static final ConfigKey<Long> RATE =
            ConfigKey.of(
                    "balancer.rate",
                    ConfigType.bytes(0, Long.MAX_VALUE / 2, "0 or more"),
                    "64MiB",
                    "Total bytes per second that this node sends to the replicas that the balancer"
                            + " is adding, on top of what is written to their partitions. 0:"
                            + " unlimited.");

    private BalancerKeys() {}

    /** The settings that the active controller applies. */
    public static BalanceConfig config(Settings settings) {
        return new BalanceConfig(
                settings.get(SETTLE_TIME),
                settings.get(DOWN_TIMEOUT),
                settings.get(MOVE_TIMEOUT),
                settings.get(MAX_MOVES),
                settings.get(MAX_MOVES_PER_BROKER),
                settings.get(TOLERANCE_PERCENT),
                settings.get(DISK_MAX_PERCENT));
    }
}
