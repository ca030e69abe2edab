package io.kq.cli.topics;

import static io.kq.cli.topics.DescribedTopics.joined;

import io.kq.cli.shell.KafkaIds;
import io.kq.cli.shell.Session;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The lines of {@code kafka-topics --describe}, which scripts split by position. */
record KafkaDescription(Session session, DescribeFilter filter) {

    void print(TopicDescription topic) {
        if (!filter.ofPartitions()) {
            session.terminal().println(topicLine(topic));
        }
        if (!filter.withOverrides) {
            topic.partitions()
                    .forEach(partition ->
                            session.terminal().println(partitionLine(topic, partition)));
        }
    }

    private String topicLine(TopicDescription topic) {
        String configs =
                configs(topic).entrySet().stream()
                        .map(config -> config.getKey() + "=" + config.getValue())
                        .collect(Collectors.joining(","));
        return String.join(
                "\t",
                "Topic: " + topic.name(),
                "TopicId: " + KafkaIds.text(topic.topicId()),
                "PartitionCount: " + topic.partitions().size(),
                "ReplicationFactor: " + topic.replicationFactor(),
                "Configs: " + configs);
    }

    /** Includes what the brokers' settings change, if the caller may see that. */
    private Map<String, String> configs(TopicDescription topic) {
        Map<String, String> configs = new TreeMap<>(topic.configs());
        try {
            session
                    .await(session.admin().describeConfigs(ConfigResource.topic(topic.name())))
                    .stream()
                    .filter(config -> config.source() != ConfigDescription.Source.DEFAULT)
                    .forEach(config -> configs.put(config.name(), config.value()));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.PERMISSION_DENIED && e.code() != ErrorCode.TOPIC_NOT_FOUND) {
                throw e;
            }
        }
        return configs;
    }

    private static String partitionLine(TopicDescription topic, PartitionDescription partition) {
        String moving =
                partition.adding().isEmpty() && partition.removing().isEmpty()
                        ? ""
                        : "\tAdding Replicas: "
                                + joined(partition.adding())
                                + "\tRemoving Replicas: "
                                + joined(partition.removing());
        return DescribedTopics.partitionLine(topic, partition, false)
                + moving
                + "\tElr: "
                + joined(partition.elr())
                + "\tLastKnownElr: ";
    }
}
