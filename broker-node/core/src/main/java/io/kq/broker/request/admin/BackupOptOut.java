package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierMode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks config changes that set {@code remote.backup.enable} to false. Such a change deletes the
 * backup from the object store, so each partition's leader must first confirm that its own log
 * reaches the end of the backup. A forwarded change is checked again, with the controller's image.
 * Any thread may call it, and it never blocks.
 *
 * @param ends looks up the partitions' high watermarks
 */
record BackupOptOut(MetadataSource metadata, TopicCatalog catalog, LeaderOffsets ends) {

    /** Fails with INVALID_CONFIG if setting these configs could delete the only copy. */
    CompletableFuture<Void> checkTopic(
            RequestContext context, String name, Map<String, String> configs) {
        if (TopicConfig.REMOTE_BACKUP_ENABLE.flag(configs)
                || TopicConfig.REMOTE_STORAGE_ENABLE.flag(configs)) {
            return completedFuture(null);
        }
        return metadata.image()
                .topic(name)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> catalog.fromController(context, name, MetadataChanges.TIMEOUT))
                .thenCompose(topic -> check(context, List.of(topic), metadata.image()));
    }

    /** Like {@link #checkTopic}, for a change of broker settings, which affects every topic. */
    CompletableFuture<Void> checkCluster(RequestContext context, Map<String, String> settings) {
        MetadataImage image = metadata.image();
        return Boolean.parseBoolean(settings.getOrDefault(TierMode.BACKUP_SETTING, "true"))
                ? completedFuture(null)
                : check(context, image.topics().values(), image);
    }

    private CompletableFuture<Void> check(
            RequestContext context, Collection<TopicImage> topics, MetadataImage image) {
        Map<TopicIdPartition, Long> unconfirmed = new TreeMap<>();
        topics.stream()
                .filter(topic -> image.tierMode(topic) == TierMode.BACKUP)
                .flatMap(topic -> image.tiers().pointersOf(topic.id()).entrySet().stream())
                .filter(copy -> !copy.getValue().isEmpty())
                .forEach(copy -> unconfirmed.put(copy.getKey(), copy.getValue().endOffset()));
        return ends.of(List.copyOf(unconfirmed.keySet()), image)
                .thenAccept(found -> {
                    unconfirmed
                            .entrySet()
                            .removeIf(copy ->
                                    found.getOrDefault(copy.getKey(), -1L) >= copy.getValue());
                    if (!unconfirmed.isEmpty()) {
                        throw onlyCopyError(context, unconfirmed.keySet(), image);
                    }
                });
    }

    private static RejectedException onlyCopyError(
            RequestContext context, Collection<TopicIdPartition> partitions, MetadataImage image) {
        List<TopicImage> topics =
                partitions.stream().flatMap(id -> image.topic(id.topicId()).stream()).toList();
        Optional<TopicImage> example = TopicCatalog.visible(context, topics).findFirst();
        return new RejectedException(
                        ErrorCode.INVALID_CONFIG,
                        "remote.backup.enable=false could delete the only copy of "
                                + partitions.size()
                                + " partition(s) that are offline or still downloading"
                                + example.map(topic ->
                                                ", for example in topic '" + topic.name() + "'")
                                        .orElse("")
                                + ". Wait until they are available, or delete their topics.")
                .with("name", TierMode.BACKUP_SETTING);
    }
}
