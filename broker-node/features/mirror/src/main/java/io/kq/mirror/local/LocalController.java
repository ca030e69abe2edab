package io.kq.mirror.local;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.feature.NodeRequests;
import io.kq.broker.partition.TopicSettings;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the active controller uses of its node to manage mirrors.
 *
 * @param quorum empty while this node is not a voter
 * @param topicSettings the node's present topic defaults
 */
public record LocalController(
        Clock clock,
        MetadataSource metadata,
        Supplier<Optional<MetadataQuorum>> quorum,
        LiveSettings settings,
        Supplier<TopicSettings> topicSettings,
        boolean hasObjectStore,
        NodeRequests requests) {

    public MetadataImage image() {
        return metadata.image();
    }
}
