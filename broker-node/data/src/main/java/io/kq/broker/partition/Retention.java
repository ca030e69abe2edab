package io.kq.broker.partition;

import io.kq.log.retention.RetentionPolicy;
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
        LogTrimming trimming = leader.reads().trimming();
        onFiles(
                here,
                leader,
                topic -> {
                    long holdMillis = leader.reads().holds().holdMillis(topic.id());
                    if (topic.isTiered()) {
                        trimming.retainUploaded(
                                settings.get().localRetention(topic), clock.epochMillis());
                    } else if (holdMillis == LogHolds.OFF || topic.internal()) {
                        retain(leader, topic, Long.MAX_VALUE);
                    } else {
                        retainUnheld(here, leader, topic, holdMillis);
                    }
                });
    }

    /** The files are not busy while other nodes are asked, or a change of role would wait too. */
    private void retainUnheld(
            HostedPartition here, PartitionLeader leader, TopicImage topic, long holdMillis) {
        LogTrimming trimming = leader.reads().trimming();
        RetentionPolicy policy = policy(topic);
        long nowMillis = clock.epochMillis();
        LogHolds.Expiry expiry =
                new LogHolds.Expiry(
                        trimming.expiredEnd(policy, nowMillis),
                        trimming.expiredEnd(policy.extendedBy(holdMillis), nowMillis),
                        trimming.expiredEnd(
                                new RetentionPolicy(-1, policy.retentionBytes()), nowMillis));
        CompletableFuture<Long> deletable = leader.reads().holds().deletableEnd(leader, expiry);
        if (deletable.isDone()) {
            retain(leader, topic, deletable.join());
            return;
        }
        var unused =
                deletable
                        .thenComposeAsync(end -> here.files().thenApply(idle -> end), loop::submit)
                        .thenAcceptAsync(
                                end ->
                                        onFiles(
                                                here,
                                                leader,
                                                current -> retain(leader, current, end)),
                                loop::submit);
    }

    private void retain(PartitionLeader leader, TopicImage topic, long endMax) {
        if (!topic.isTiered()) {
            LogTrimming trimming = leader.reads().trimming();
            RetentionPolicy policy = policy(topic);
            long nowMillis = clock.epochMillis();
            long unheld =
                    SourceHold.of(leader.log().partition(), policy, image.get())
                            .deletableEnd(limits -> trimming.expiredEnd(limits, nowMillis));
            trimming.retain(policy, Math.min(endMax, unheld), nowMillis);
        }
    }

    private RetentionPolicy policy(TopicImage topic) {
        return settings.get().enforcedRetention(topic, image.get());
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
