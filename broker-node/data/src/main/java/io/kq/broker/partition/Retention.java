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

        onFiles(
                partition,
                leader,
                topic -> {
                    if (topic.isTiered()) {
                        // This removes only local copies. The tier's writer moves the log start.
                        leader.reads()
                                .trimming()
                                .retainUploaded(
                                        settings.get().localRetention(topic), clock.epochMillis());
                    } else {
                        retain(partition, leader, topic);
                    }
                });
    }

    /** Releases the partition's files while it asks other nodes, so a role change need not wait. */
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
            carryOut(planned.join(), leader, topic);
            return;
        }

        var unused =
                planned.thenComposeAsync(
                                plan -> partition.files().thenApply(idle -> plan), loop::submit)
                        .thenAcceptAsync(
                                plan ->
                                        onFiles(
                                                partition,
                                                leader,
                                                current -> carryOut(plan, leader, current)),
                                loop::submit);
    }

    /** The topic's retention may have been raised since the plan. */
    private void carryOut(CleanupPlan plan, PartitionLeader leader, TopicImage topic) {
        if (!topic.isTiered()) {
            leader.reads()
                    .trimming()
                    .retain(settings.get().retention(topic), plan, clock.epochMillis());
        }
    }

    /** Skips a partition whose files are busy; the next check retries it. */
    private void onFiles(
            HostedPartition partition, PartitionLeader leader, Consumer<TopicImage> work) {
        TopicImage topic = image.get().topic(leader.topicId()).orElse(null);
        if (topic != null && leader.isLeading() && partition.files().isDone()) {
            partition.filesBusyUntil(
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
