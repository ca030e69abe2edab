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

/** Applies their topics' retention to the hosted partitions. On the registry's loop. */
record Retention(
        Supplier<MetadataImage> image,
        Supplier<TopicSettings> settings,
        EventLoop loop,
        Executor files,
        Clock clock) {

    private static final Logger LOGGER = LoggerFactory.getLogger(Retention.class);

    /** Only a leader does: a follower's log starts where its leader's does. */
    void apply(HostedPartition here) {
        PartitionLeader leader = here.leader();
        if (leader == null) {
            return;
        }

        onFiles(
                here,
                leader,
                topic -> {
                    if (topic.isTiered()) {
                        // This removes only local copies. The tier's writer moves the log start.
                        leader.reads()
                                .trimming()
                                .retainUploaded(
                                        settings.get().localRetention(topic), clock.epochMillis());
                    } else {
                        retain(here, leader, topic);
                    }
                });
    }

    /** The files are not busy while other nodes are asked, or a change of role would wait too. */
    private void retain(HostedPartition here, PartitionLeader leader, TopicImage topic) {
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
                planned.thenComposeAsync(plan -> here.files().thenApply(idle -> plan), loop::submit)
                        .thenAcceptAsync(
                                plan ->
                                        onFiles(
                                                here,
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

    /** Skips a partition whose files are busy; the next round gets it. */
    private void onFiles(HostedPartition here, PartitionLeader leader, Consumer<TopicImage> work) {
        TopicImage topic = image.get().topic(leader.topicId()).orElse(null);
        if (topic != null && leader.isLeading() && here.files().isDone()) {
            here.filesBusyUntil(
                    CompletableFuture.runAsync(() -> work.accept(topic), files)
                            .exceptionally(e -> failed(here, e)));
        }
    }

    private static @Nullable Void failed(HostedPartition here, Throwable failure) {
        if (!Bugs.reportIfBug("Failed to apply retention partition=" + here.name(), failure)) {
            LOGGER.warn("Could not delete old records partition={}", here.name(), failure);
        }
        return null;
    }
}
