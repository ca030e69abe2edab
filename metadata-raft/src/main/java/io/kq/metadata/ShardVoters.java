package io.kq.metadata;

import io.kq.metadata.raft.GroupMembership;
import io.kq.metadata.raft.RatisGroup;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one coordination shard the voters of the metadata quorum while this node leads the shard.
 * Runs on the loop that it is given.
 */
final class ShardVoters {

    private static final Logger LOG = LoggerFactory.getLogger(ShardVoters.class);

    private final int shard;
    private final EventLoop loop;
    private boolean changing;

    ShardVoters(int shard, EventLoop loop) {
        this.shard = shard;
        this.loop = loop;
    }

    boolean isChanging() {
        return changing;
    }

    /** Starts the next step towards {@code wanted}, if there is one and none is in progress. */
    void follow(RatisGroup group, List<Voter> wanted) {
        if (changing || wanted.isEmpty() || group.readyTerm().isEmpty()) {
            return;
        }
        group.voters()
                .ifPresent(agreed ->
                        nextStep(agreed, wanted).ifPresent(next -> change(group, agreed, next)));
    }

    /**
     * The voters with one node added, replaced or removed; empty if there is nothing to do. Ratis
     * rejects a step in which new voters are a majority, and a shard can be several changes behind.
     * Removals come last, so that the shard never has fewer voters than it needs to.
     */
    static Optional<List<Voter>> nextStep(List<Voter> agreed, List<Voter> wanted) {
        return Stream.concat(wanted.stream(), agreed.stream())
                .map(voter ->
                        Stream.concat(
                                        agreed.stream().filter(v -> v.nodeId() != voter.nodeId()),
                                        wanted.stream().filter(v -> v.nodeId() == voter.nodeId()))
                                .toList())
                .filter(next -> !GroupMembership.sameVoters(next, agreed))
                .findFirst();
    }

    private void change(RatisGroup group, List<Voter> agreed, List<Voter> next) {
        changing = true;
        LOG.info("Changing the voters of a shard shard={} from={} to={}", shard, agreed, next);
        var _ =
                group.changeVoters(agreed, next)
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                LOG.info(
                                        "Failed to change the voters of a shard, will retry"
                                                + " shard={} cause={}",
                                        shard,
                                        failure.toString());
                            }
                            loop.submit(() -> changing = false);
                        });
    }
}
