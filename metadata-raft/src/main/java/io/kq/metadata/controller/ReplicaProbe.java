package io.kq.metadata.controller;

import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The controller's calls to a broker about its replicas' logs, made over the node port. Any thread
 * may call them, and they never block.
 */
public interface ReplicaProbe {

    /**
     * Asks a broker for the state of its logs, without retries.
     *
     * @return one report for each of {@code replicas}, in order, which is empty if the log is not
     *     open yet. Fails if the broker does not respond, or is not the incarnation in the image
     */
    CompletableFuture<List<Optional<ReplicaReport>>> describe(
            BrokerImage broker, List<TopicIdPartition> replicas);

    /**
     * Asks a broker to delete records before it is elected, so that records that another replica
     * has deleted do not reappear (replication rule 24). There is no retry or response: the next
     * reports show whether it has.
     */
    void delete(BrokerImage broker, List<Deletion> deletions);

    /**
     * A request to delete a replica's records before {@code startOffset}.
     *
     * @param leaderEpoch the epoch in which the partition has no leader. The request has no effect
     *     in any other
     */
    record Deletion(TopicIdPartition replica, int leaderEpoch, long startOffset) {}
}
