package io.kq.mirror.source;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.schema.copy.RegistryTransport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * All of a source but its records. One thread; every method may throw a {@link SourceException}.
 */
public interface RemoteCluster extends AutoCloseable {
    /** The property of the file that names the source's schema registry. */
    String REGISTRY_URL = "schema.registry.url";

    /** Reads the file again, and closes the clients if it has changed. */
    SourceFile reload();

    SourceFile file();

    /** With all topics that the mirror's principal may describe. */
    SourceCluster cluster();

    /** With only these topics. One that the principal may not describe is among its errors. */
    SourceCluster cluster(Collection<String> topics);

    /** The high watermarks. Those of a leader that cannot be reached are left out. */
    Map<TopicPartition, Long> endOffsets(
            SourceCluster cluster, Collection<TopicPartition> partitions);

    /** The log start offsets of those partitions whose leaders tell them. */
    Map<TopicPartition, Long> startOffsets(Map<TopicPartition, SourceCluster.Route> routes);

    /** Of the live brokers, and of the leaders of these topics. It can take seconds. */
    Map<SourceCluster.Broker, ControllerContact> controllerContacts(
            List<SourceCluster.Topic> topics);

    SourceAdmin admin();

    /**
     * Adds the finished jobs of share groups, which only kq tells. {@code onFailure} gets a group's
     * id and the reason.
     */
    List<SourceGroup> withFinishedJobs(
            List<SourceGroup> groups, BiConsumer<String, String> onFailure);

    /**
     * How long after its timestamp the topic keeps an unfinished job of a group with delays. Empty
     * if that is unlimited, or if the source holds no jobs, as Kafka does not.
     */
    default Optional<Duration> jobLifetime(String topic) {
        return Optional.empty();
    }

    /** Whether the source holds jobs without naming their groups in its topics' configs. */
    default boolean hasUnrecordedHolds() {
        return false;
    }

    /** Whether the source records its holds on jobs in its topics' configs. */
    default boolean recordsHolds() {
        return false;
    }

    /** With what Kafka's protocol leaves out. Empty unless the file sets {@code kq.copy.users}. */
    Optional<ClusterBackup.Rules> exportRules();

    /** Only if the file has a {@link #REGISTRY_URL}. */
    RegistryTransport registry();

    /** The next use opens new clients, which read the file and its key stores again. */
    @Override
    void close();
}
