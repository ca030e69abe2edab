package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.Admission;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.Refusal;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Map;

/** The errors for the writes and subscriptions that a leader rejects. */
final class Refusals {

    private Refusals() {}

    static RejectedException of(Refusal refusal, TopicPartition partition, int leaderEpoch) {
        return switch (refusal) {
            case OLDER_EPOCH ->
                    new RejectedException(
                            ErrorCode.FENCED_LEADER_EPOCH,
                            partition + " is already at leader epoch " + leaderEpoch);
            case NEWER_EPOCH ->
                    new RejectedException(
                            ErrorCode.UNKNOWN_LEADER_EPOCH,
                            "the leader of "
                                    + partition
                                    + " is still at leader epoch "
                                    + leaderEpoch);
            case NO_REPLICA ->
                    new RejectedException(
                            ErrorCode.INELIGIBLE_REPLICA,
                            "the requesting node is not a replica of "
                                    + partition
                                    + " in the leader's metadata");
            case OTHER_INCARNATION ->
                    new RejectedException(
                            ErrorCode.FENCED_BROKER_EPOCH,
                            "the requesting broker has a different broker epoch in the metadata of"
                                    + " the leader of "
                                    + partition);
            case OLDER_GENERATION ->
                    new RejectedException(
                            ErrorCode.FENCED_LEADER_EPOCH,
                            "the follower already has a newer subscription to " + partition);
        };
    }

    static RejectedException of(Admission admission, TopicPartition partition, IsrView isr) {
        return switch (admission) {
            case TAKEN, NOT_LEADING -> throw new IllegalStateException("no error for " + admission);
            case NOT_ENOUGH_REPLICAS ->
                    new RejectedException(
                            ErrorCode.NOT_ENOUGH_REPLICAS,
                            partition + " has fewer in-sync replicas than min.insync.replicas",
                            true,
                            Map.of(
                                    "isr",
                                    Integer.toString(isr.committed().size()),
                                    "min_isr",
                                    Integer.toString(isr.minimum())));
            case CONTROLLER_LOST ->
                    new RejectedException(
                            ErrorCode.QUORUM_LOST,
                            "the leader of "
                                    + partition
                                    + " has had no contact with a controller for a session timeout"
                                    + " and accepts only acks=all until it does");
        };
    }
}
