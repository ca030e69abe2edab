package io.kq.broker.rpc.admin;

import io.kq.broker.request.admin.TopicCatalog;
import io.kq.broker.rpc.CallContext;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.acl.ResourceType;
import io.kq.runtime.Clock;
import io.kq.v1.ClusterImage;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GetMetadataResponse;
import io.kq.v1.Quorum;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The cluster as one node knows it at a moment. Asks nobody. Any thread.
 *
 * @param outOfTouch whether no controller has answered this node for a session timeout
 */
public record ClusterPicture(
        int nodeId,
        MetadataSource metadata,
        QuorumView quorum,
        BooleanSupplier outOfTouch,
        Clock clock) {

    /** Whether this node has no contact with an active controller. */
    boolean isStale() {
        return metadata.controller().nodeId() < 0 || outOfTouch.getAsBoolean();
    }

    /** A node that is not a voter remembers the last leader; clients must not rely on that one. */
    private Quorum quorumNow() {
        Quorum now = quorum.now();
        return outOfTouch.getAsBoolean() ? now.toBuilder().setLeaderId(-1).build() : now;
    }

    GetMetadataResponse take(GetMetadataRequest request, Access access) {
        MetadataImage image = metadata.image();
        ClusterImage.Builder cluster =
                ClusterImage.newBuilder().setClusterId(image.cluster().id()).setQuorum(quorumNow());
        String listener = CallContext.LISTENER.get();
        image.allBrokers()
                .forEach(broker -> cluster.addBrokers(ImageCodec.broker(broker, listener)));
        if (request.getTopicsCount() > 0) {
            request.getTopicsList().stream()
                    .distinct()
                    .sorted()
                    .filter(name -> access.shows(ResourceType.TOPIC, name))
                    .map(image::topic)
                    .flatMap(Optional::stream)
                    .forEach(topic -> cluster.addTopics(ImageCodec.topic(topic, image)));
        } else if (!request.getExcludeTopics()) {
            for (TopicImage topic : image.topics().values()) {
                if (access.shows(ResourceType.TOPIC, topic.name())) {
                    cluster.addTopics(ImageCodec.topic(topic, image));
                }
            }
        }
        return GetMetadataResponse.newBuilder()
                .setCluster(cluster)
                .setVersion(image.index())
                .setNodeId(nodeId)
                .setTopicCount(visibleTopicCount(image, access))
                .setClockMs(clock.epochMillis())
                .build();
    }

    private static int visibleTopicCount(MetadataImage image, Access access) {
        return access.isFull()
                ? image.topics().size()
                : (int) TopicCatalog.visible(access.context(), image.topics().values()).count();
    }
}
