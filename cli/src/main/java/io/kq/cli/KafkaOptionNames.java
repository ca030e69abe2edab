package io.kq.cli;

import java.util.List;
import java.util.Map;

/** The options of Kafka's tools. A line with any other option of the command was written for kq. */
final class KafkaOptionNames {

    private static final String OF_ALL = "bootstrap-server command-config help h ";

    private static final Map<String, String> BY_TOOL =
            Map.ofEntries(
                    Map.entry(
                            "kafka-acls",
"""
add allow-host allow-principal bootstrap-controller cluster consumer
delegation-token deny-host deny-principal force group idempotent list
operation principal producer remove resource-pattern-type topic
transactional-id user-principal
"""),
                    Map.entry(
                            "kafka-cluster",
"""
b bootstrap-controller config id include-fenced-brokers
"""),
                    Map.entry(
                            "kafka-configs",
"""
add-config add-config-file all alter bootstrap-controller broker
broker-defaults broker-logger client client-defaults client-metrics
delete-config describe entity-default entity-name entity-type group ip
ip-defaults topic user user-defaults
"""),
                    Map.entry(
                            "kafka-console-consumer",
"""
command-property consumer-property consumer.config enable-systest-events
formatter formatter-config formatter-property from-beginning group include
isolation-level key-deserializer max-messages offset partition property
skip-message-on-error timeout-ms topic value-deserializer
"""),
                    Map.entry(
                            "kafka-console-producer",
"""
batch-size command-property compression-codec line-reader max-block-ms
max-memory-bytes max-partition-memory-bytes message-send-max-retries
metadata-expiry-ms producer-property producer.config property reader-config
reader-property request-required-acks request-timeout-ms retry-backoff-ms
socket-buffer-size sync timeout topic
"""),
                    Map.entry(
                            "kafka-console-share-consumer",
"""
command-property consumer-config consumer-property enable-systest-events
formatter formatter-config formatter-property group key-deserializer
max-messages property reject reject-message-on-error release timeout-ms
topic value-deserializer
"""),
                    Map.entry(
                            "kafka-consumer-groups",
"""
all-groups all-topics by-duration delete delete-offsets describe dry-run
execute export from-file group list members offsets reset-offsets shift-by
state timeout to-current to-datetime to-earliest to-latest to-offset topic
type validate-regex verbose
"""),
                    Map.entry(
                            "kafka-consumer-perf-test",
"""
command-property consumer.config date-format fetch-size from-latest group
hide-header include messages num-records print-metrics reporting-interval
show-detailed-stats socket-buffer-size timeout topic
"""),
                    Map.entry(
                            "kafka-delete-records",
"""
offset-json-file
"""),
                    Map.entry(
                            "kafka-e2e-latency",
"""
num-records producer-acks record-size topic
"""),
                    Map.entry(
                            "kafka-get-offsets",
"""
exclude-internal-topics partitions time topic topic-partitions
"""),
                    Map.entry(
                            "kafka-groups",
"""
consumer group-type list protocol share streams
"""),
                    Map.entry(
                            "kafka-leader-election",
"""
admin.config all-topic-partitions election-type partition path-to-json-file
topic
"""),
                    Map.entry(
                            "kafka-log-dirs",
"""
broker-list describe topic-list
"""),
                    Map.entry(
                            "kafka-metadata-quorum",
"""
bootstrap-controller controller-directory-id controller-id dry-run
human-readable replication status unregister
"""),
                    Map.entry(
                            "kafka-producer-perf-test",
"""
command-property key-distribution num-records payload-delimiter payload-file
payload-monotonic print-metrics producer-props producer.config random-seed
record-key-range record-size reporting-interval throughput topic
transaction-duration-ms transactional-id warmup-records
"""),
                    Map.entry(
                            "kafka-reassign-partitions",
"""
additional bootstrap-controller broker-list cancel disable-rack-aware
disallow-replication-factor-change execute generate list preserve-throttles
reassignment-json-file replica-alter-log-dirs-throttle throttle timeout
topics-to-move-json-file verify
"""),
                    Map.entry(
                            "kafka-share-groups",
"""
all-groups all-topics delete delete-offsets describe dry-run execute export
from-file group list members offsets reset-offsets state timeout to-current
to-datetime to-earliest to-latest to-offset topic verbose
"""),
                    Map.entry(
                            "kafka-streams-groups",
"""
all-groups all-input-topics by-duration delete delete-all-internal-topics
delete-internal-topic delete-offsets describe dry-run execute export from-file
group input-topic list members offsets reset-offsets shift-by state timeout
to-current to-datetime to-earliest to-latest to-offset topology verbose
"""),
                    Map.entry(
                            "kafka-topics",
"""
alter at-min-isr-partitions config create delete delete-config describe
exclude-internal if-exists if-not-exists list
partition-size-limit-per-response partitions replica-assignment
replication-factor topic topic-id topics-with-overrides
unavailable-partitions under-min-isr-partitions under-replicated-partitions
"""),
                    Map.entry(
                            "kafka-transactions",
"""
broker-id coordinator-epoch duration-filter max-transaction-timeout
partition producer-epoch producer-id start-offset topic transactional-id
transactional-id-pattern transactionalId
"""));

    private KafkaOptionNames() {}

    /** Without their dashes. */
    static List<String> of(String tool) {
        return List.of((OF_ALL + BY_TOOL.getOrDefault(tool, "")).strip().split("\\s+", -1));
    }
}
