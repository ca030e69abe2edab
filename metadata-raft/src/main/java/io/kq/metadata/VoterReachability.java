package io.kq.metadata;

import io.kq.metadata.controller.DiskReports;
import io.kq.metadata.controller.PeerProbe;
import io.kq.metadata.controller.ReachabilityPorts;
import io.kq.metadata.controller.Unreachable;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.Demotion;
import io.kq.metadata.raft.RatisQuorum;
import io.kq.metadata.record.VoterSet.Voter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects the controller's reachability checks to Raft, and moves the shards off this voter when
 * it cannot be called. A Raft leader opens the connections, so it would keep them for good.
 */
final class VoterReachability {

    private final MetadataConfig config;
    private final MetadataEnvironment environment;
    private final CompletableFuture<RatisQuorum> raft;

    /** Of this node's last term as the active controller. */
    private volatile Map<Integer, Unreachable> unreachable = Map.of();

    /** When {@link #watch} last found this voter fit to lead shards, or gave them away. */
    private long fitNanos;

    /** Before then, a slow voter starts no further transfer: each one holds up writes. */
    private long nextTransferNanos;

    VoterReachability(
            MetadataConfig config,
            MetadataEnvironment environment,
            CompletableFuture<RatisQuorum> raft) {
        this.config = config;
        this.environment = environment;
        this.raft = raft;
        this.fitNanos = environment.clock().nanoTime();
        this.nextTransferNanos = fitNanos;
    }

    ReachabilityPorts ports(PeerProbe peers) {
        return new ReachabilityPorts(
                config.nodeId(),
                peers,
                environment.fencesUnreachable(),
                () -> raft.join().electionBackoff(),
                this::resign,
                next -> unreachable = next);
    }

    private void resign(Set<Integer> successors) {
        raft.join().transferShards(successors);
        var _ = raft.join().metadata().transferLeadership(successors::contains);
    }

    /** Any thread. */
    Map<Integer, Unreachable> unreachable() {
        return unreachable;
    }

    /**
     * Gives the shards away after a session timeout of being fenced or shut out, and all groups
     * while this node's disk is slow. One thread.
     */
    void watch(MetadataImage image, MetadataSource.Controller controller, DiskReports disks) {
        long now = environment.clock().nanoTime();
        // Not by the demotion: as the controller, this node would have to commit it on that disk.
        if (disks.isSlow(config.nodeId()) && now - nextTransferNanos >= 0) {
            nextTransferNanos = now + config.controller().brokerSession().toNanos();
            resign(voters(image, id -> Demotion.isFit(id, image) && !disks.isSlow(id)));
        }
        boolean fenced =
                image.broker(config.nodeId())
                        .filter(self ->
                                self.fenced()
                                        && self.incarnationId().equals(environment.incarnationId()))
                        .isPresent();
        // Whoever leads a shard reaches a majority. Unless that is slow, it has a metadata leader.
        boolean shutOut = controller.nodeId() < 0 && !raft.join().isSlow();
        if (!fenced && !shutOut) {
            fitNanos = now;
        } else if (now - fitNanos >= config.controller().brokerSession().toNanos()) {
            fitNanos = now;
            raft.join().transferShards(voters(image, image::isUp));
        }
    }

    private static Set<Integer> voters(MetadataImage image, Predicate<Integer> eligible) {
        return image.voters().voters().stream()
                .map(Voter::nodeId)
                .filter(eligible)
                .collect(Collectors.toSet());
    }
}
