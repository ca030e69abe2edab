package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.group.ShareProgress;
import io.kq.metadata.Coordination;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.GroupImage;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Has the leaders describe the share groups that this node coordinates. Only a coordinator knows of
 * a group without workers, and a leader reports metrics for what it has described.
 */
public record BacklogPoll(
        Supplier<Optional<Coordination>> coordination, ShareProgress leaders, EventLoop timers) {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Polls until the timers stop. */
    public void start() {
        List<ShareGroup> groups = coordinated();
        for (int i = 0; i < groups.size(); i++) {
            ShareGroup group = groups.get(i);
            // Spread out, and independent: a leader that does not respond delays no other group.
            timers.schedule(INTERVAL.multipliedBy(i).dividedBy(groups.size()), () -> poll(group));
        }
        timers.schedule(INTERVAL, this::start);
    }

    private void poll(ShareGroup group) {
        var unused =
                completedFuture(group.starts())
                        .thenCompose(starts -> leaders.find(group.id(), starts))
                        .exceptionally(
                                failure -> {
                                    Bugs.reportIfBug("Failed to describe a share group", failure);
                                    return Map.of();
                                });
    }

    private List<ShareGroup> coordinated() {
        return coordination.get().stream()
                .flatMap(own -> own.shards().stream())
                .filter(Coordination.KeptShard::coordinated)
                .flatMap(shard -> shard.image().groups().values().stream())
                .map(GroupImage::group)
                .filter(ShareGroup.class::isInstance)
                .map(ShareGroup.class::cast)
                .toList();
    }
}
