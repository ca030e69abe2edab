package io.kq.mirror.local;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.RemoteCluster;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** This cluster, for one thread. Blocking; methods may throw a {@link RejectedException}. */
public interface LocalCluster {
    MetadataImage image();

    /** Returns once {@link #image} has the change. Only the active controller's changes succeed. */
    <R> R submit(MetadataOperation<R> operation);

    void alterConfigs(ConfigResource resource, List<ConfigEdit> edits);

    void deleteTopic(TopicImage topic);

    LocalGroups groups();

    LocalRegistry registry();

    boolean enforcesAcls();

    /** All its parts are known. */
    AccessSettings accessSettings();

    /** A config that is missing has its built-in default. */
    Map<TopicConfig, String> topicDefaults();

    /** The value of {@code group.share.retention.hold.ms} in effect. */
    long retentionHoldMillis();

    /** That of a topic which is created now. */
    int defaultReplicationFactor();

    boolean hasObjectStore();

    Duration syncInterval();

    /** New clients of a mirror's source, which the caller closes. */
    RemoteCluster openSource(String mirror);

    UUID newRequestId();

    Clock clock();

    void pause(Duration time);
}
