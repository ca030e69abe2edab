package io.kq.broker.partition;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies retention to this node's partitions. Runs on the registry's event loop. */
record Retention(
        Supplier<MetadataImage> image,
        Supplier<TopicSettings> settings,
        EventLoop loop,
        Executor files,
        Clock clock) {

    private static final Logger LOGGER = LoggerFactory.getLogger(Retention.class);

    /** Does nothing on a follower, which adopts its leader's log start offset. */
    void apply(HostedPartition partition) {
        PartitionLeader leader = partition.leader();
        if (leader == null) {
            return;
        }

        runOnFileThread(
                partition,
                leader,
                topic -> {
                    if (topic.isTiered()) {
                        // This removes only local copies. The uploader advances the log start
                        // offset.
                        leader.reads()
                                .trimming()
                                .retainUploaded(
                                        settings.get().localRetention(topic), clock.epochMillis());
                    } else {
                        retain(partition, leader, topic);
                    }
                });
    }

    /**
     * Plans and applies retention. The plan may have to wait for other nodes, and meanwhile the
     * partition's disk I/O is not blocked, so that a role change need not wait.
     */
    private void retain(HostedPartition partition, PartitionLeader leader, TopicImage topic) {
        LogTrimming trimming = leader.reads().trimming();
        long nowMillis = clock.epochMillis();
        CompletableFuture<CleanupPlan> planned =
                leader.reads()
                        .holds()
                        .planRetention(
                                leader,
                                settings.get().retention(topic),
                                policy -> trimming.expiredEnd(policy, nowMillis));
        if (planned.isDone()) {
            execute(planned.join(), leader, topic);
            return;
        }

        var _ =
                planned.thenComposeAsync(
                                plan -> partition.pendingIo().thenApply(idle -> plan), loop::submit)
                        .thenAcceptAsync(
                                plan ->
                                        runOnFileThread(
                                                partition,
                                                leader,
                                                current -> execute(plan, leader, current)),
                                loop::submit);
    }

    /**
     * Executes a plan with the topic's current configs, because its retention may have been raised
     * since the plan was made.
     */
    private void execute(CleanupPlan plan, PartitionLeader leader, TopicImage topic) {
        if (!topic.isTiered()) {
            leader.reads()
                    .trimming()
                    .retain(settings.get().retention(topic), plan, clock.epochMillis());
        }
    }

    /**
     * Runs work on a file thread. Skips a partition that has other disk I/O, which the next
     * retention check tries again.
     */
    private void runOnFileThread(
            HostedPartition partition, PartitionLeader leader, Consumer<TopicImage> work) {
        TopicImage topic = image.get().topic(leader.topicId()).orElse(null);
        if (topic != null && leader.isLeading() && partition.pendingIo().isDone()) {
            partition.setPendingIo(
                    CompletableFuture.runAsync(() -> work.accept(topic), files)
                            .exceptionally(e -> failed(partition, e)));
        }
    }

    private static @Nullable Void failed(HostedPartition partition, Throwable failure) {
        if (!Bugs.reportIfBug("Failed to apply retention partition=" + partition.name(), failure)) {
            LOGGER.warn("Failed to delete expired records partition={}", partition.name(), failure);
        }
        return null;
    }
}
