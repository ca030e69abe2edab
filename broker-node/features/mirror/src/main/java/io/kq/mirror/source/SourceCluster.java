package io.kq.mirror.source;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The source's metadata.
 *
 * @param errors why a topic that may exist is not described, by its name
 * @param unconfirmed the partitions whose leaders may have been replaced: too few brokers have
 *     responded
 */
public record SourceCluster(
        String id,
        Map<String, Topic> topics,
        Map<String, String> errors,
        Set<TopicPartition> unconfirmed) {

    public SourceCluster(String id, Map<String, Topic> topics, Map<String, String> errors) {
        this(id, topics, errors, Set.of());
    }

    /** The address of a broker. */
    public record Broker(int id, String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /**
     * Where a partition is read. The topic id is empty if the source has none, and the epoch may be
     * -1.
     */
    public record Route(Broker leader, int leaderEpoch, String topicId) {}

    /**
     * One topic.
     *
     * @param leaderEpoch the highest of its partitions
     * @param routes of the partitions that have a leader
     * @param replicated whether a partition has a replica that could replace its leader
     */
    public record Topic(
            String name,
            String id,
            boolean internal,
            int partitionCount,
            int leaderEpoch,
            Map<Integer, Route> routes,
            boolean replicated) {

        public Stream<Broker> leaders() {
            return routes.values().stream().map(Route::leader);
        }

        /** Whether it was deleted and created again since the copy started. */
        public boolean replaces(MirroredTopic copy) {
            return !id.isEmpty()
                    && !copy.sourceTopicId().isEmpty()
                    && !id.equals(copy.sourceTopicId());
        }
    }

    public Optional<Route> route(TopicPartition partition) {
        return Optional.ofNullable(topics.get(partition.topic()))
                .map(topic -> topic.routes().get(partition.partition()));
    }

    /**
     * Throws a {@link SourceException} if the file now leads to another cluster than the mirror's.
     */
    public SourceCluster requireSourceOf(MirrorLink link) {
        if (!id.equals(link.sourceClusterId())) {
            throw new SourceException(
                    "The source has the cluster id "
                            + id
                            + ", but the mirror copies "
                            + link.sourceClusterId()
                            + ".");
        }
        return this;
    }
}
