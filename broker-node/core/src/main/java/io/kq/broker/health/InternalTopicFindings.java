package io.kq.broker.health;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.schema.RegistryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Internal topics that would stop queues or schema changes while other topics still work. Pure. */
final class InternalTopicFindings {

    private InternalTopicFindings() {}

    static List<Finding> of(MetadataImage image) {
        return Stream.of(ShareStateTopic.NAME, RegistryRecord.TOPIC)
                .flatMap(name -> image.topic(name).filter(TopicImage::internal).stream())
                .flatMap(topic -> remedy(topic, image).map(step -> finding(topic, step)).stream())
                .toList();
    }

    private static Optional<String> remedy(TopicImage topic, MetadataImage image) {
        int replicas = topic.replicationFactor();
        if (topic.defaultMinIsr() != MinIsr.NO_DEFAULT && topic.minIsr() > topic.defaultMinIsr()) {
            return Optional.of(
                    "kq configs --alter --topic "
                            + topic.name()
                            + " --delete-config "
                            + MinIsr.KEY);
        }
        if (replicas > 1 && topic.minIsr() == replicas && replicas < image.replicaHosts().size()) {
            return Optional.of(
                    "reassign " + topic.name() + " to more brokers, or lower its " + MinIsr.KEY);
        }
        return Optional.empty();
    }

    private static Finding finding(TopicImage topic, String step) {
        return Finding.of(
                FindingKind.INTERNAL_TOPIC_FRAGILE,
                1,
                "The internal topic "
                        + topic.name()
                        + " needs "
                        + topic.minIsr()
                        + " of its "
                        + topic.replicationFactor()
                        + " replicas in sync.",
                "It can stop accepting writes while the topics that it serves still work.",
                step);
    }
}
