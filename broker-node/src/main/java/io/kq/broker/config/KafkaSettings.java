package io.kq.broker.config;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/** Settings of Kafka's brokers that people bring along, and what they are here. */
final class KafkaSettings {

    /** With a unit where a plain number would mean something else. */
    private static final Map<String, String> NAMES =
            Map.ofEntries(
                    entry("broker.id", "node.id"),
                    entry("log.dirs", "data.dirs"),
                    entry("log.dir", "data.dirs"),
                    entry("metadata.log.dir", "data.dirs"),
                    entry("broker.rack", "rack.id"),
                    entry("controller.quorum.voters", "metadata.peers"),
                    entry("controller.quorum.bootstrap.servers", "metadata.peers"),
                    entry("log.retention.hours", "log.retention=168h"),
                    entry("log.retention.minutes", "log.retention=10080m"),
                    entry("log.retention.ms", "log.retention"),
                    entry("offsets.retention.minutes", "offsets.retention=10080m"),
                    entry("message.max.bytes", "max.message.bytes"));

    /**
     * What no node has a setting for.
     *
     * @param why what there is instead, behind a colon
     * @param next what to do
     */
    record Elsewhere(String why, String next) {}

    private static final Map<String, Elsewhere> ELSEWHERE =
            Map.of(
                    "min.insync.replicas",
                    new Elsewhere(
                            "it is a topic config in kq, with a default of 2 for three or more"
                                    + " replicas",
                            "remove the line; kq configs --alter --topic T --add-config"
                                    + " min.insync.replicas=2"),
                    "cluster.id",
                    new Elsewhere(
                            "the cluster id is generated at cluster bootstrap",
                            "remove the line; kq cluster id shows it"));

    private KafkaSettings() {}

    /** What a setting of Kafka is here, if it has another name. */
    static Optional<String> meant(String kafkasName) {
        return Optional.ofNullable(NAMES.get(kafkasName));
    }

    static Optional<Elsewhere> elsewhere(String kafkasName) {
        if (kafkasName.startsWith("zookeeper.")) {
            return Optional.of(
                    new Elsewhere(
                            "kq has no ZooKeeper",
                            "remove the line; nodes discover each other through metadata.peers"));
        }
        if (kafkasName.startsWith("group.")) {
            return Optional.of(
                    new Elsewhere(
                            "kq has only some of Kafka's group settings",
                            "remove the line; consumers choose with settings such as"
                                    + " session.timeout.ms and group.remote.assignor"));
        }
        if (kafkasName.startsWith("transaction.state.log.")) {
            return Optional.of(
                    new Elsewhere(
                            "transactions are stored by the metadata voters, not in a topic",
                            "remove the line"));
        }
        return Optional.ofNullable(ELSEWHERE.get(kafkasName));
    }
}
