package io.kq.broker.partition;

import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.TopicImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a topic's retention to one hosted partition. On the registry's loop. */
final class Retention {

    private static final Logger LOGGER = LoggerFactory.getLogger(Retention.class);

    private Retention() {}

    /** Skips a partition whose files are busy; the next round gets it. */
    static void apply(
            HostedPartition here, TopicImage topic, RetentionPolicy defaults, Executor files) {
        if (here.files().isDone()) {
            here.retention(TopicSettings.retention(topic, defaults))
                    .map(work -> CompletableFuture.runAsync(work, files))
                    .ifPresent(run -> here.filesBusyUntil(run.exceptionally(e -> failed(here, e))));
        }
    }

    private static @Nullable Void failed(HostedPartition here, Throwable failure) {
        LOGGER.warn("Could not delete old records partition={}", here.name(), failure);
        return null;
    }
}
