package io.kq.broker.request.route;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;

/** The leader of one partition. Any thread. */
public record LeaderRole(
        MetadataSource metadata, PartitionRegistry partitions, String topic, int index)
        implements Role<PartitionLeader> {

    /** Empty while the topic does not exist. */
    public Optional<PartitionImage> partition() {
        return metadata.image()
                .topic(topic)
                .filter(known -> index < known.partitions().size())
                .map(known -> known.partitions().get(index));
    }

    @Override
    public Location<PartitionLeader> locate() {
        PartitionRoute route = partitions.route(topic, index, null);
        return route instanceof RemoteLeader remote
                ? new Remote<>(remote.nodeId(), remote::notLeader)
                : new Local<>((PartitionLeader) route);
    }

    @Override
    public boolean isHeldBy(int nodeId) {
        return partition().filter(known -> known.leader() == nodeId).isPresent();
    }

    @Override
    public RejectedException lostBy(int nodeId) {
        return new RejectedException(
                ErrorCode.NOT_LEADER, "node " + nodeId + " did not respond and no longer leads");
    }
}
