package io.kq.broker.request.admin;

import io.kq.broker.census.Scans;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.config.TopicKeys;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;

/** A node's administrative operations, shared by all of its listeners. */
public record AdminOperations(
        MetadataChanges changes,
        TopicCatalog catalog,
        TopicCreator creator,
        TopicAdmin topics,
        DeletedTopicAdmin deletedTopics,
        ConfigAdmin configs,
        PartitionAdmin partitions,
        ClusterAdmin cluster,
        Propagation propagation,
        Scans scans) {

    /**
     * The parts of the node that the operations depend on.
     *
     * @param timers runs timeouts and retries
     */
    public record Host(
            int nodeId,
            MetadataSource metadata,
            LiveSettings settings,
            QuorumDescriber quorum,
            LocalReplicas replicas,
            EventLoop timers,
            Scans scans) {}

    public static AdminOperations of(
            Host host,
            MetadataChanges changes,
            ImageWaits waits,
            RemoteBrokers brokers,
            LeaderOffsets ends) {
        Propagation propagation = new Propagation(host, waits, brokers);
        TopicCreator creator = new TopicCreator(host.metadata(), changes, host.settings());
        AutoCreation autoCreation =
                new AutoCreation(host.settings(), changes, creator, propagation);
        TopicCatalog catalog = new TopicCatalog(host.metadata(), changes, autoCreation);
        boolean deletionEnabled = host.settings().started().get(TopicKeys.DELETE_TOPICS);
        Optional<Duration> keepDeleted =
                host.settings().started().find(TieringKeys.DELETED_TOPIC_RETENTION);
        LastUploads lastUploads = new LastUploads(host.metadata(), brokers, keepDeleted);
        KeptTopicSteps kept = new KeptTopicSteps(ends, keepDeleted, changes::newRequestId);
        return new AdminOperations(
                changes,
                catalog,
                creator,
                new TopicAdmin(
                        host.metadata(),
                        changes,
                        host.settings(),
                        lastUploads,
                        kept,
                        deletionEnabled),
                new DeletedTopicAdmin(
                        host.metadata(),
                        changes,
                        kept,
                        RestoreAccess.of(host.settings().started()),
                        deletionEnabled),
                new ConfigAdmin(host, changes, catalog, brokers, ends),
                new PartitionAdmin(host.metadata(), changes, host.settings()),
                new ClusterAdmin(host, changes, brokers),
                propagation,
                host.scans());
    }
}
