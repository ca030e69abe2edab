package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leaders upload a topic's newest records before its deletion, so that a restore includes
 * them. A failing object store only delays the deletion. Any thread may call it, and it never
 * blocks.
 *
 * @param keepDeleted {@code remote.deleted.topic.retention}
 */
record LastUploads(MetadataSource metadata, RemoteBrokers brokers, Optional<Duration> keepDeleted) {

    private static final Logger LOG = LoggerFactory.getLogger(LastUploads.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Completes when the uploads have ended or timed out. Never fails. */
    CompletableFuture<Void> before(DeleteTopic deletion, RequestContext context) {
        MetadataImage image = metadata.image();
        TopicImage topic = image.topic(deletion.name()).orElse(null);
        if (topic == null
                || deletion.validateOnly()
                || context.isForwarded()
                || KeptTopicDecisions.keepTime(topic, keepDeleted, image).isZero()) {
            return CompletableFuture.completedFuture(null);
        }
        // The deletion itself gets the other half of the caller's time.
        Duration timeout = context.timeLeft(TIMEOUT.multipliedBy(2)).dividedBy(2);
        CompletableFuture<?>[] uploads =
                topic.partitions().stream()
                        .map(PartitionImage::leader)
                        .distinct()
                        .map(leader -> brokers.flushTopic(leader, topic.id(), timeout))
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(uploads)
                .exceptionally(failure -> {
                    LOG.warn(
                            "Failed to upload a topic before its deletion, a restore may"
                                    + " lack its newest records topic={} reason={}",
                            topic.name(),
                            failure.getMessage());
                    return null;
                });
    }
}
