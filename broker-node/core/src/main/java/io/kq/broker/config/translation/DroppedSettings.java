package io.kq.broker.config.translation;

import static io.kq.broker.config.translation.KeyGroup.group;

import java.util.List;
import java.util.Optional;

/**
 * Kafka's broker settings for which a node has none, and why. The wildcards are broad, so {@link
 * SecuritySettings} has to be asked first.
 */
final class DroppedSettings {

    private static final List<KeyGroup> GROUPS =
            List.of(
                    group(
                            "the cluster id is generated at cluster bootstrap; kq cluster id shows"
                                    + " it",
                            "cluster.id"),
                    group(
                            "write the address in listeners or advertised.listeners",
                            "advertised.host.name advertised.port port"),
                    group("the first of data.dirs stores the metadata", "metadata.log.dir"),
                    group(
                            "committed offsets and transactions are stored by the metadata voters,"
                                    + " not in a topic",
                            "offsets.topic.* transaction.state.log.*"),
                    group("kq does not have this feature", "remote.*"),
                    group("kq's share groups do not need this setting", "share.*"),
                    group(
                            "kq has only some of Kafka's group settings; consumers choose with"
                                + " settings such as session.timeout.ms and group.remote.assignor",
                            """
                            group.consumer.assignor* group.consumer.max.* group.consumer.migration.*
                            group.consumer.min.* group.consumer.regex.* group.coordinator.*
                            """),
                    group(
                            "replication.catchup.rate throttles replicas that are far behind",
                            "*.replication.throttled.rate"),
                    group(
                            "kq serves Prometheus metrics on admin.listener",
                            """
                            kafka.metrics.* metric.reporters metrics.jmx.* metrics.num.samples
                            metrics.recording.level metrics.sample.window.ms telemetry.*
                            """),
                    group("kq loads no plug-ins", "confluent.*"),
                    group(
                            "kq does not need this setting of Kafka",
                            """
                            alter.log.dirs.* auto.leader.* background.threads
                            broker.id.generation.enable
                            controlled.* controller.* cordoned.* delete.records.*
                            fetch.* follower.fetch.* initial.broker.*
                            inter.broker.* leader.imbalance.* log.cleaner.enable
                            log.cleaner.io.buffer.* log.cleaner.threads log.dir.failure.*
                            log.flush.* log.index.* log.initial.* log.local.* log.message.*
                            log.roll.jitter.* log.segment.delete.* max.incremental.* max.request.*
                            metadata.log.* metadata.max.* num.io.threads num.recovery.*
                            num.replica.* offset.metadata.* offsets.commit.* offsets.load.*
                            offsets.retention.check.*
                            producer.id.expiration.check.* producer.purgatory.* queued.*
                            replica.alter.* replica.fetch.* replica.high.* replica.socket.*
                            request.timeout.ms reserved.* server.*
                            socket.listen.* socket.receive.* socket.send.*
                            transaction.abort.* transaction.partition.* transaction.remove.*
                            transaction.two.* unclean.leader.election.interval.ms unstable.*
                            """));

    private DroppedSettings() {}

    /** Empty if Kafka has no such setting either. */
    static Optional<String> reason(String key) {
        return KeyGroup.reason(GROUPS, key);
    }
}
