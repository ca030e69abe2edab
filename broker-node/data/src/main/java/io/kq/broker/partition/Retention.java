package io.kq.broker.partition;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies their topics' retention to the hosted partitions. On the registry's loop. */
final class Retention {

    private static final Logger LOGGER = LoggerFactory.getLogger(Retention.class);

    private Retention() {}

    static void apply(
            Map<TopicIdPartition, HostedPartition> hosted,
            MetadataImage image,
            TopicSettings settings,
            Executor files,
            Clock clock) {
        hosted.forEach(
                (id, here) ->
                        image.topic(id.topicId())
                                .ifPresent(topic -> apply(here, topic, settings, files, clock)));
    }

    /**
     * Only a leader does: a follower's log starts where its leader's does. Skips a partition whose
     * files are busy; the next round gets it.
     */
    private static void apply(
            HostedPartition here,
            TopicImage topic,
            TopicSettings settings,
            Executor files,
            Clock clock) {
        PartitionLeader leader = here.leader();
        if (leader == null || !here.files().isDone()) {
            return;
        }
        LogTrimming trimming = leader.reads().trimming();
        Runnable work =
                topic.isTiered()
                        ? () ->
                                trimming.retainUploaded(
                                        settings.localRetention(topic), clock.epochMillis())
                        : () -> trimming.retain(settings.retention(topic), clock.epochMillis());
        here.filesBusyUntil(
                CompletableFuture.runAsync(work, files).exceptionally(e -> failed(here, e)));
    }

    private static @Nullable Void failed(HostedPartition here, Throwable failure) {
        if (!Bugs.reportIfBug("Failed to apply retention partition=" + here.name(), failure)) {
            LOGGER.warn("Could not delete old records partition={}", here.name(), failure);
        }
        return null;
    }
}
