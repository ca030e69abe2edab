package io.kq.broker.kafka.log;

import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leaders that one response points its client to, so that it need not refresh its metadata
 * before it retries (KIP-951).
 */
public final class LeaderHints {

    /** A broker on the client's listener. */
    public record Node(int id, String host, int port, @Nullable String rack) {}

    /** A partition's leader. */
    public record Hint(int nodeId, int leaderEpoch) {}

    private final MetadataImage image;
    private final String listener;
    private final Map<Integer, Node> nodes = new TreeMap<>();

    public LeaderHints(MetadataImage image, String listener) {
        this.image = image;
        this.listener = listener;
    }

    /** The hint that goes with an error; empty if it needs none or no leader can be reached. */
    public Optional<Hint> of(PartitionRef ref, Errors error) {
        if (error != Errors.NOT_LEADER_OR_FOLLOWER && error != Errors.FENCED_LEADER_EPOCH) {
            return Optional.empty();
        }
        return ref.topicIn(image)
                .map(TopicImage::partitions)
                .filter(partitions -> ref.partition() >= 0 && ref.partition() < partitions.size())
                .map(partitions -> partitions.get(ref.partition()))
                .filter(partition -> addNode(partition.leader()))
                .map(partition -> new Hint(partition.leader(), partition.leaderEpoch()));
    }

    private boolean addNode(int id) {
        BrokerImage broker = image.broker(id).filter(known -> !known.fenced()).orElse(null);
        BrokerImage.Endpoint endpoint =
                broker == null ? null : broker.endpoint(listener).orElse(null);
        if (broker == null || endpoint == null) {
            return false;
        }
        String rack = broker.rack().isEmpty() ? null : broker.rack();
        nodes.put(id, new Node(id, endpoint.host(), endpoint.port(), rack));
        return true;
    }

    /** The brokers of all hints so far. */
    public Collection<Node> nodes() {
        return nodes.values();
    }
}
