package io.kq.broker.config;

import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import java.util.List;
import java.util.Map;

/** Settings of streams groups, under Kafka's names; part of {@link KeyCatalog#ALL}. */
public final class StreamsGroupKeys {
    private static final int HOUR_MILLIS = 3_600_000;

    static final ConfigKey<Integer> SESSION_TIMEOUT =
            ConfigKey.of(
                    "group.streams.session.timeout.ms",
                    ConfigType.integer(500, HOUR_MILLIS),
                    "45000",
                    "A stream thread with `group.protocol=streams` is removed from its group after"
                            + " this long without a heartbeat.");
    static final ConfigKey<Integer> HEARTBEAT_INTERVAL =
            ConfigKey.of(
                    "group.streams.heartbeat.interval.ms",
                    ConfigType.integer(10, HOUR_MILLIS),
                    "1000",
                    "How often such a thread sends a heartbeat while its tasks are stable. At most"
                            + " a third of its session timeout is used.");
    static final ConfigKey<Integer> ASSIGNMENT_INTERVAL =
            ConfigKey.of(
                    "group.streams.assignment.interval.ms",
                    ConfigType.integer(0, 15_000),
                    "1000",
                    "The shortest time between two target assignments of a streams group.");
    static final ConfigKey<Integer> INITIAL_DELAY =
            ConfigKey.of(
                    "group.streams.initial.rebalance.delay.ms",
                    ConfigType.integer(0, HOUR_MILLIS),
                    "3000",
                    "How long an empty streams group waits for more members before it assigns"
                            + " tasks.");
    static final ConfigKey<Integer> STANDBY_REPLICAS =
            ConfigKey.of(
                    "group.streams.num.standby.replicas",
                    ConfigType.integer(0, 10),
                    "0",
                    "How many other instances keep a copy of each stateful task of a streams"
                            + " group.");

    static final List<ConfigKey<?>> ALL =
            List.of(
                    SESSION_TIMEOUT,
                    HEARTBEAT_INTERVAL,
                    ASSIGNMENT_INTERVAL,
                    INITIAL_DELAY,
                    STANDBY_REPLICAS);

    private StreamsGroupKeys() {}

    /**
     * The settings of a group with these stored configs.
     *
     * @param afterChangeMillis the heartbeat interval after a change of a member's tasks
     */
    public static StreamsHeartbeat.Settings settings(
            Map<String, String> configs, Settings node, int afterChangeMillis) {
        int session = GroupConfig.STREAMS_SESSION_TIMEOUT.number(configs, node);
        int intervalMax = session / GroupConfig.HEARTBEATS_PER_SESSION_MIN;
        int interval = GroupConfig.STREAMS_HEARTBEAT_INTERVAL.number(configs, node);
        return new StreamsHeartbeat.Settings(
                new MemberTiming(
                        session,
                        afterChangeMillis,
                        Math.min(interval, intervalMax),
                        GroupConfig.STREAMS_ASSIGNMENT_INTERVAL.number(configs, node),
                        true),
                GroupConfig.STREAMS_STANDBY_REPLICAS.number(configs, node),
                GroupConfig.STREAMS_INITIAL_DELAY.number(configs, node),
                Math.min(Math.max(interval, GroupConfig.HEARTBEAT_AS_TIMEOUT_MILLIS), intervalMax));
    }
}
