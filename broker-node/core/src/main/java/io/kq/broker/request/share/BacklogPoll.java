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
 * Periodically asks the partition leaders to describe the share groups that this node coordinates.
 * A leader reports metrics for the share partitions that it has described, and only the coordinator
 * knows of a group without workers.
 */
public record BacklogPoll(
        Supplier<Optional<Coordination>> coordination, ShareProgress leaders, EventLoop timers) {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Polls until the timers stop. */
    public void start() {
        List<ShareGroup> groups = coordinated();
        for (int i = 0; i < groups.size(); i++) {
            ShareGroup group = groups.get(i);
            // The polls are spread over the interval and are independent, so a leader that does not
            // respond delays no other group.
            timers.schedule(INTERVAL.multipliedBy(i).dividedBy(groups.size()), () -> poll(group));
        }
        timers.schedule(INTERVAL, this::start);
    }

    private void poll(ShareGroup group) {
        var _ =
                completedFuture(group.starts())
                        .thenCompose(starts -> leaders.find(group.id(), starts))
                        .exceptionally(failure -> {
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
