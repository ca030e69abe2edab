package io.kq.client;

import io.kq.client.ConsumerConfig.Isolation;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.group.GroupConfig;
import io.kq.client.properties.PropertyValues;
import io.kq.client.share.ShareConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates the properties of Kafka's consumer. */
final class ConsumerTranslation {

    private static final String STRATEGY = "partition.assignment.strategy";

    /** With librdkafka's names. */
    private static final Map<String, Reset> RESETS =
            Map.of(
                    "earliest", Reset.EARLIEST,
                    "smallest", Reset.EARLIEST,
                    "beginning", Reset.EARLIEST,
                    "latest", Reset.LATEST,
                    "largest", Reset.LATEST,
                    "end", Reset.LATEST,
                    "none", Reset.NONE,
                    "error", Reset.NONE);

    private static final Map<String, Isolation> ISOLATIONS =
            Map.of(
                    "read_committed", Isolation.READ_COMMITTED,
                    "read_uncommitted", Isolation.READ_UNCOMMITTED);

    /** The broker-side assignor that does what a client-side one does. */
    private static final Map<String, String> ASSIGNORS =
            Map.of(
                    "RangeAssignor", "range",
                    "RoundRobinAssignor", "uniform",
                    "StickyAssignor", "uniform",
                    "CooperativeStickyAssignor", "uniform",
                    "range", "range",
                    "roundrobin", "uniform",
                    "cooperative-sticky", "uniform");

    private ConsumerTranslation() {}

    static ConsumerConfig consumer(PropertyValues values, Reset reset) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        return new ConsumerConfig(
                values.bytes("max.partition.fetch.bytes", 1, Integer.MAX_VALUE)
                        .map(Long::intValue)
                        .orElse(defaults.partitionBytesMax()),
                values.bytes("fetch.max.bytes", 1, Integer.MAX_VALUE)
                        .orElse(defaults.prefetchBytesMax()),
                values.choice("auto.offset.reset", RESETS, "earliest, latest or none")
                        .orElse(reset),
                values.choice("isolation.level", ISOLATIONS, "read_committed or read_uncommitted")
                        .orElse(defaults.isolation()),
                values.text("client.rack").orElse(defaults.rack()));
    }

    static GroupConfig group(PropertyValues values, String id) {
        GroupConfig defaults = GroupConfig.of(id);
        Optional<Duration> autoCommit =
                values.flag("enable.auto.commit").orElse(true)
                        ? positive(values, "auto.commit.interval.ms").or(defaults::autoCommit)
                        : Optional.empty();
        return new GroupConfig(
                id,
                values.text("group.instance.id").orElse(""),
                values.text("client.id").orElse(""),
                values.text("group.remote.assignor")
                        .or(() -> assignor(values))
                        .orElse(defaults.assignor()),
                positive(values, "session.timeout.ms").orElse(defaults.sessionTimeout()),
                defaults.rebalanceTimeout(),
                positive(values, "max.poll.interval.ms").orElse(defaults.pollInterval()),
                autoCommit);
    }

    static ShareConfig share(PropertyValues values, String id, Set<String> topics) {
        ShareConfig defaults = ShareConfig.of(id, topics);
        return defaults.withRecordsMax(
                        values.count("max.poll.records", 1, ShareConfig.RECORDS_LIMIT)
                                .orElse(defaults.recordsMax()))
                .withPollInterval(
                        positive(values, "max.poll.interval.ms").orElse(defaults.pollInterval()));
    }

    private static Optional<Duration> positive(PropertyValues values, String key) {
        return values.duration(key, 1, Integer.MAX_VALUE);
    }

    /** The first of the list is the preferred one. */
    private static Optional<String> assignor(PropertyValues values) {
        return values.text(STRATEGY)
                .map(list -> list.split(",", -1)[0].strip())
                .map(name -> ASSIGNORS.get(name.substring(name.lastIndexOf('.') + 1)));
    }

    static List<String> warnings(PropertyValues values) {
        return values.has(STRATEGY) && assignor(values).isEmpty()
                ? List.of("'" + STRATEGY + "' has no effect in kq: the broker assigns partitions.")
                : List.of();
    }
}
