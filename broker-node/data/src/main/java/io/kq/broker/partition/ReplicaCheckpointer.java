package io.kq.broker.partition;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.files.CheckpointStore;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the replication checkpoint, which holds a {@link CheckpointEntry} (the high watermark and
 * the known outages of other replicas) for each replica on this node. The checkpoint also tells the
 * next process which replicas may be in an offline data directory. Runs on the registry's event
 * loop, and saves in the background.
 */
final class ReplicaCheckpointer {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheckpointer.class);

    /**
     * The same interval as in Kafka. A stale high watermark is safe, because elections compare the
     * logs themselves.
     */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);

    private final int nodeId;
    private final CheckpointStore store;
    private final Executor background;

    /** What the previous process saved, until a replica claims it. */
    private final Map<TopicIdPartition, CheckpointEntry> unclaimed;

    /** The stored checkpoint; empty if there is no valid one. Written by one save at a time. */
    private volatile Optional<Map<TopicIdPartition, CheckpointEntry>> saved;

    /** Only a node with several data directories can start while one of them is offline. */
    private final boolean severalDirectories;

    /** Completed by the next save; null unless a new log waits for that. */
    private @Nullable CompletableFuture<Void> nextSave;

    private CompletableFuture<?> saving = CompletableFuture.completedFuture(null);
    private long dueNanos;

    /** Blocking: reads the store. */
    ReplicaCheckpointer(
            int nodeId,
            CheckpointStore store,
            Executor background,
            boolean severalDirectories,
            long nowNanos) {
        this.severalDirectories = severalDirectories;
        this.nodeId = nodeId;
        this.store = store;
        this.background = background;
        this.saved = store.read();
        this.unclaimed = new HashMap<>(saved.orElse(Map.of()));
        this.dueNanos = nowNanos;
    }

    /**
     * Returns a test of whether an earlier process may have stored a partition's log. Call it
     * before the first save, with the first image that shows this process as registered. A replica
     * that the checkpoint does not list, and that the controller could not elect, was assigned
     * while the node was down and so has no log yet.
     */
    Predicate<TopicIdPartition> storedEarlier(MetadataImage image) {
        Optional<Map<TopicIdPartition, CheckpointEntry>> listed = saved;
        return id ->
                image.partition(id)
                        .filter(partition ->
                                isMember(partition)
                                        || listed.map(all -> all.containsKey(id)).orElse(true))
                        .isPresent();
    }

    private boolean isMember(PartitionImage partition) {
        return partition.isr().contains(nodeId)
                || partition.elr().contains(nodeId)
                || partition.unclean().contains(nodeId);
    }

    /**
     * Removes and returns the entry that the previous process saved for a replica. A replica that
     * is recreated later gets an empty entry.
     */
    CheckpointEntry claim(TopicIdPartition id) {
        CheckpointEntry memory = unclaimed.remove(id);
        return memory == null ? CheckpointEntry.NONE : memory;
    }

    /**
     * Returns a future that completes when the log of a new replica may be created: after {@code
     * earlier}, and after a checkpoint that lists the replica. Otherwise a process that starts
     * while the log's directory is offline would not know of the log, and would create it again. A
     * failed save also completes the future. A single replica does not wait: it is always in the
     * ISR, which tells that process the same.
     */
    CompletableFuture<?> listedAfter(
            CompletableFuture<?> earlier, TopicIdPartition id, TopicImage topic) {
        boolean listed = saving.isDone() && saved.orElse(Map.of()).containsKey(id);
        boolean single = topic.partitions().get(id.partition()).replicas().size() == 1;
        if (listed || !severalDirectories || single) {
            return earlier;
        }
        if (nextSave == null) {
            nextSave = new CompletableFuture<>();
        }
        return CompletableFuture.allOf(earlier, nextSave);
    }

    /** Saves if a new log waits for it. While a save is in progress, the next tick does. */
    void listNew(Map<TopicIdPartition, HostedPartition> hosted, MetadataImage image) {
        CompletableFuture<Void> waiting = nextSave;
        if (waiting != null && saving.isDone()) {
            nextSave = null;
            startSave(hosted, image);
            CompletableFuture<?> _ = saving.whenComplete((done, failure) -> waiting.complete(null));
        }
    }

    /**
     * Makes the next tick save. If a broker's outage is recorded, a later election need not wait
     * for that broker.
     */
    void brokersChanged(long nowNanos) {
        dueNanos = nowNanos;
    }

    /** Saves if it is time. {@code image} shows this process as registered (rule 33). */
    void tick(Map<TopicIdPartition, HostedPartition> hosted, MetadataImage image, long nowNanos) {
        listNew(hosted, image);
        if (nowNanos - dueNanos >= 0 && saving.isDone()) {
            dueNanos = nowNanos + SAVE_INTERVAL.toNanos();
            startSave(hosted, image);
        }
    }

    private void startSave(Map<TopicIdPartition, HostedPartition> hosted, MetadataImage image) {
        Map<TopicIdPartition, CheckpointEntry> current = collect(hosted, image);
        saving = CompletableFuture.runAsync(() -> save(current), background);
    }

    /** Saves for the last time, after the loop has ended. Blocking. */
    void close(Map<TopicIdPartition, HostedPartition> hosted, MetadataImage image) {
        saving.join();
        save(collect(hosted, image));
    }

    private Map<TopicIdPartition, CheckpointEntry> collect(
            Map<TopicIdPartition, HostedPartition> hosted, MetadataImage image) {
        Map<TopicIdPartition, CheckpointEntry> current = new HashMap<>();
        hosted.forEach((id, replica) -> {
            PartitionImage partition =
                    image.topic(id.topicId())
                            .map(topic -> topic.partitions().get(id.partition()))
                            .orElse(null);
            if (partition != null) {
                current.put(id, replica.updateCheckpointEntry(nodeId, partition, image));
            }
        });
        return current;
    }

    private void save(Map<TopicIdPartition, CheckpointEntry> current) {
        if (saved.map(current::equals).orElse(current.isEmpty() && !severalDirectories)) {
            return;
        }
        try {
            store.write(current);
            saved = Optional.of(current);
        } catch (IOException e) {
            LOG.warn("Could not save the high watermarks, will retry: {}", e.toString());
        }
    }
}
