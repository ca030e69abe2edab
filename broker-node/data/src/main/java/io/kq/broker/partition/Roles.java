package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.ReplicaView;
import io.kq.broker.partition.core.role.FailedRole;
import io.kq.broker.partition.core.role.RoleChange;
import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.broker.partition.isr.IsrViews;
import io.kq.broker.partition.isr.Proposals;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes each local replica a leader or a follower, as the metadata image says. A replica whose log
 * has failed instead hands over its leadership or reports the failure to its leader. Runs on the
 * registry's event loop.
 */
final class Roles {

    private static final Logger LOGGER = LoggerFactory.getLogger(Roles.class);

    private final int nodeId;
    private final Routing routing;
    private final Proposals proposals;

    Roles(int nodeId, Routing routing, Proposals proposals) {
        this.nodeId = nodeId;
        this.routing = routing;
        this.proposals = proposals;
    }

    /** The image to apply, and whether this node has lost contact with the controllers. */
    record ClusterView(MetadataImage image, boolean controllerLost) {}

    /**
     * Changes a replica's role, or updates its current role from the image.
     *
     * @return false if its log has failed and is not needed, so that it may be fetched again
     */
    boolean assign(
            TopicIdPartition id,
            HostedPartition replica,
            TopicImage topic,
            ReplicaIo files,
            ClusterView context) {
        PartitionImage partition = topic.partitions().get(id.partition());
        if (!partition.replicas().contains(nodeId)) {
            return true;
        }
        replica.setLeaderEpoch(partition.leaderEpoch());
        if (replica.hasFailed()) {
            return handleFailedReplica(id, replica, topic, context);
        }
        RejectedException notLeader = routing.notLeaderError(topic, id.partition());
        replica.standIn().setInIsr(partition.isr().contains(nodeId));
        replica.takeRole(
                partition,
                () -> IsrViews.of(topic, partition, context.image()),
                files,
                notLeader,
                context.image().cluster().metadataVersion());
        replica.updateControllerLost(context.controllerLost());
        return true;
    }

    /**
     * Handles a failed replica. Its log is kept until the partition has a leader and no longer
     * counts on this replica, because it may be the last copy.
     */
    private boolean handleFailedReplica(
            TopicIdPartition id, HostedPartition replica, TopicImage topic, ClusterView context) {
        PartitionImage partition = topic.partitions().get(id.partition());
        FailedRole role = FailedRole.of(nodeId, partition);
        if (role == FailedRole.REPORT_FAILURE) {
            replica.failureReport().send(RoleChange.leaderToFollow(nodeId, partition), id);
        } else {
            replica.failureReport().end();
        }
        if (role == FailedRole.HAND_OVER) {
            handOver(id, topic, partition, context.image());
        }
        return role != FailedRole.FETCH_AGAIN;
    }

    /** Proposes an ISR without this node, which is elected but cannot lead (rule 31). */
    private void handOver(
            TopicIdPartition id, TopicImage topic, PartitionImage partition, MetadataImage image) {
        List<IsrProposal.Member> others = new ArrayList<>();
        for (ReplicaView view : IsrViews.of(topic, partition, image).replicas()) {
            boolean member = partition.isr().contains(view.replica());
            if (view.replica() != nodeId && view.mayJoin() && member) {
                others.add(new IsrProposal.Member(view.replica(), view.brokerEpoch()));
            }
        }
        if (others.isEmpty()) {
            return;
        }
        proposals.propose(
                new IsrProposal(
                        id.topicId(),
                        id.partition(),
                        partition.leaderEpoch(),
                        partition.partitionEpoch(),
                        others),
                outcome ->
                        LOGGER.info(
                                "Requested a leader change partition={}-{} outcome={}",
                                topic.name(),
                                id.partition(),
                                outcome));
    }

    /**
     * Whether a damaged log that was set aside can be deleted: its replacement is in sync, or the
     * partition has left this node. It is kept after an unclean election, because it may then have
     * the only copy of some records.
     */
    boolean isReplaced(TopicIdPartition id, MetadataImage image) {
        return image.topic(id.topicId())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()))
                .filter(partition -> partition.replicas().contains(nodeId))
                .map(partition ->
                        partition.isr().contains(nodeId) && partition.uncleanElectionEpoch() == 0)
                .orElse(true);
    }
}
