package io.kq.broker.tiering;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.log.PartitionLog;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells the controller of topics that cannot be tiered because this node has compacted them. The
 * controller sees for itself only a change of a topic's own policy at metadata version 7: not an
 * earlier one, and not that of a default. It also reports backed-up topics that only this node's
 * own settings compact, because the {@link CompactionLimit} ends only for topics that the
 * controller knows to be compacted. One thread; never blocks.
 */
final class CompactionReports {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TierServices services;
    private final PartitionRegistry partitions;

    private CompletableFuture<Void> sent = CompletableFuture.allOf();

    CompactionReports(TierServices services, PartitionRegistry partitions) {
        this.services = services;
        this.partitions = partitions;
    }

    /** A report that fails is repeated by a later step. */
    void step() {
        MetadataImage image = services.image().get();
        if (!sent.isDone() || !image.cluster().supports(Capability.TIERED_STORAGE)) {
            return;
        }
        sent =
                CompletableFuture.allOf(
                        image.topics().values().stream()
                                .filter(topic ->
                                        (seemsTierable(topic, image) && hasCompactedRecords(topic))
                                                || waitsWithoutLimit(topic, image))
                                .map(topic -> new TierCommit.Compacted(topic.id()))
                                .map(services.commits())
                                .toArray(CompletableFuture<?>[]::new));
    }

    private boolean waitsWithoutLimit(TopicImage topic, MetadataImage image) {
        return image.hasTier(topic)
                && !topic.isTiered()
                && !topic.internal()
                && partitions.topicSettings().includes(TopicConfig.CLEANUP_POLICY, topic, "compact")
                && !BackupSettings.mayOvertakeCuts(topic.id(), image)
                && BackupSettings.compactionWait(image).isPresent()
                && logsOf(topic).findAny().isPresent();
    }

    private boolean seemsTierable(TopicImage topic, MetadataImage image) {
        return !topic.internal()
                && !topic.isTiered()
                && !image.tiers().formerlyCompacted().contains(topic.id())
                && !partitions
                        .topicSettings()
                        .includes(TopicConfig.CLEANUP_POLICY, topic, "compact");
    }

    private boolean hasCompactedRecords(TopicImage topic) {
        return logsOf(topic).anyMatch(log -> log.tiering().hasCompactedRecords());
    }

    private Stream<PartitionLog> logsOf(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> partitions.logOf(new TopicIdPartition(topic.id(), index)))
                .flatMap(Optional::stream);
    }
}
