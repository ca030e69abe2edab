package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the ISR changes that partition leaders propose, like Kafka's AlterPartition (rules 17 to
 * 21, 31 and 32 in docs/internals/replication.md). Each proposal is accepted or rejected whole,
 * independently of the others. Pure.
 *
 * <p>A proposal is a compare-and-set on the leader epoch, the partition epoch and each member's
 * broker epoch. A delayed proposal therefore cannot add a replica that has since restarted and may
 * have lost records (rule 19).
 */
public final class IsrDecisions {

    /**
     * Decides the proposals of one broker.
     *
     * @return for each proposal its error, or empty if it was accepted
     * @throws RejectedException FENCED_BROKER_EPOCH if the sender is not the registered incarnation
     */
    public Decision<List<Optional<RejectedException>>> alter(
            AlterIsr operation, MetadataImage image) {
        BrokerImage sender = image.brokers().get(operation.brokerId());
        if (sender == null || sender.brokerEpoch() != operation.brokerEpoch()) {
            throw BrokerDecisions.fencedEpoch(operation.brokerId(), operation.brokerEpoch());
        }
        PartitionEdits edits = new PartitionEdits(image);
        List<Optional<RejectedException>> results = new ArrayList<>();
        for (IsrProposal proposal : operation.proposals()) {
            Optional<TopicImage> topic = image.topic(proposal.topicId());
            if (topic.isEmpty()) {
                results.add(
                        rejected(
                                ErrorCode.TOPIC_NOT_FOUND,
                                "the topic with this id no longer exists"));
            } else {
                results.add(
                        decideProposal(operation.brokerId(), proposal, topic.get(), edits, image));
            }
        }
        return Decision.of(edits.records(), results);
    }

    private Optional<RejectedException> decideProposal(
            int senderId,
            IsrProposal proposal,
            TopicImage topic,
            PartitionEdits edits,
            MetadataImage image) {
        if (proposal.partition() < 0 || proposal.partition() >= topic.partitions().size()) {
            return rejected(
                    ErrorCode.PARTITION_NOT_FOUND,
                    "topic '" + topic.name() + "' has no partition " + proposal.partition());
        }
        PartitionImage partition = edits.get(topic, proposal.partition());
        Optional<RejectedException> error =
                checkEpochs(senderId, proposal, partition)
                        .or(() -> checkMembers(proposal, partition, image));
        if (error.isEmpty()) {
            edits.put(
                    topic, proposal.partition(), applyProposal(proposal, partition, topic, image));
        }
        return error;
    }

    private static Optional<RejectedException> checkEpochs(
            int senderId, IsrProposal proposal, PartitionImage partition) {
        if (proposal.leaderEpoch() > partition.leaderEpoch()) {
            return rejected(
                    ErrorCode.UNKNOWN_LEADER_EPOCH,
                    "the current leader epoch is " + partition.leaderEpoch());
        }
        if (partition.leader() != senderId || proposal.leaderEpoch() < partition.leaderEpoch()) {
            return rejected(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    "broker " + partition.leader() + " leads in epoch " + partition.leaderEpoch());
        }
        if (proposal.partitionEpoch() != partition.partitionEpoch()) {
            return rejected(
                    ErrorCode.STALE_PARTITION_EPOCH,
                    "the partition epoch is "
                            + partition.partitionEpoch()
                            + ", but the proposal is based on "
                            + proposal.partitionEpoch());
        }
        return Optional.empty();
    }

    private Optional<RejectedException> checkMembers(
            IsrProposal proposal, PartitionImage partition, MetadataImage image) {
        if (proposal.members().isEmpty()) {
            return rejected(ErrorCode.INVALID_ARGUMENT, "the ISR must not be empty");
        }
        Set<Integer> seen = new HashSet<>();
        for (IsrProposal.Member member : proposal.members()) {
            if (!seen.add(member.brokerId())) {
                return rejected(
                        ErrorCode.INVALID_ARGUMENT, "member " + member.brokerId() + " is repeated");
            }
            Optional<RejectedException> error = checkMember(member, partition, image);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private Optional<RejectedException> checkMember(
            IsrProposal.Member member, PartitionImage partition, MetadataImage image) {
        int id = member.brokerId();
        if (!partition.replicas().contains(id)) {
            return rejected(ErrorCode.INELIGIBLE_REPLICA, "broker " + id + " is not a replica");
        }
        BrokerImage broker = image.brokers().get(id);
        if (broker == null || broker.brokerEpoch() != member.brokerEpoch()) {
            return Optional.of(BrokerDecisions.fencedEpoch(id, member.brokerEpoch()));
        }
        if (broker.fenced()) {
            return rejected(ErrorCode.INELIGIBLE_REPLICA, "broker " + id + " is fenced");
        }
        // A broker that is shutting down may stay until another replica is in sync, but may not
        // join.
        if (broker.shuttingDown() && !partition.isr().contains(id)) {
            return rejected(ErrorCode.INELIGIBLE_REPLICA, "broker " + id + " is shutting down");
        }
        return Optional.empty();
    }

    private PartitionImage applyProposal(
            IsrProposal proposal, PartitionImage partition, TopicImage topic, MetadataImage image) {
        List<Integer> members =
                proposal.members().stream().map(IsrProposal.Member::brokerId).toList();
        int minIsr = topic.minIsr(partition);
        PartitionChange change = new PartitionChange(partition).isr(members, minIsr);
        if (proposal.commitsLate() && image.cluster().supports(Capability.LOG_HISTORIES)) {
            change.commitsLate();
        }
        // A leader that is shutting down hands over as soon as an active replica is in sync (rule
        // 30).
        int leader = partition.leader();
        if (!image.isActive(leader) && members.stream().anyMatch(image::isActive)) {
            change.leave(leader, minIsr);
        }
        return change.finishReassignment(minIsr).elect(BrokerStates.of(image)).build();
    }

    private static Optional<RejectedException> rejected(ErrorCode code, String message) {
        return Optional.of(new RejectedException(code, message));
    }
}
