package io.kq.broker.restore;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.LaterUploads;
import io.kq.log.inspection.DirectoryReader;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.log.layout.StoreLayout;
import io.kq.log.layout.UnconfirmedStart;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The logs of a stopped node that have received records since an {@link UnconfirmedStart}, although
 * the object store has later uploads. The restored partition continues from those uploads, which
 * would replace the records. Blocking.
 *
 * @param topics the names of their topics
 */
record DivergedLogs(List<LeftAside> logs, SortedSet<String> topics) {

    static final DivergedLogs NONE = new DivergedLogs(List.of(), Collections.emptySortedSet());

    static DivergedLogs find(StoppedNode node, ClusterBackup backup, ObjectStore store)
            throws IOException {
        DivergedLogs found = new DivergedLogs(new ArrayList<>(), new TreeSet<>());
        for (Topic topic : backup.topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                if (!topic.partitions().get(i).replicas().contains(node.id())) {
                    continue;
                }
                TopicIdPartition id = new TopicIdPartition(topic.id(), i);
                for (Path root : node.directories()) {
                    Path log = new StoreLayout(root).directoryOf(id);
                    Optional<String> reason = divergence(log, id, backup, store);
                    if (reason.isPresent()) {
                        found.logs.add(new LeftAside(topic.name() + "-" + i, log, reason.get()));
                        found.topics.add(topic.name());
                    }
                }
            }
        }
        return found;
    }

    /** Refuses to take acknowledged records out of a topic that the operator has not named. */
    void requireNamed(Set<String> named) {
        if (!named.containsAll(topics)) {
            throw StartRefusedException.failed(
                    "LOGS_DIVERGED",
                    logs.size()
                            + " log(s) of this node took writes at offsets for which the object"
                            + " store has other records",
                    "to keep the store's records and set these logs aside, add --set-aside "
                            + String.join(",", topics)
                            + "; see docs/operate/restore.md"
                            + "#volumes-that-are-older-than-the-object-store");
        }
    }

    /** Describes the log's records that the uploads would replace, if it has any. */
    private static Optional<String> divergence(
            Path log, TopicIdPartition id, ClusterBackup backup, ObjectStore store)
            throws IOException {
        UnconfirmedStart start = UnconfirmedStart.read(log).orElse(null);
        TierPointer known = backup.tiers().pointers().get(id);
        if (start == null || (known != null && known.generation() != start.generation())) {
            return Optional.empty();
        }
        Optional<RecordBatchHeader> last =
                lastBatch(log)
                        .filter(batch ->
                                start.isFollowedBy(batch.nextOffset(), batch.leaderEpoch()));
        TierKeys keys =
                known == null ? new TierKeys(id, start.generation()) : TierKeys.of(id, known);
        if (last.isEmpty() || !new LaterUploads(store, keys, start.sequence()).goBeyond(start)) {
            return Optional.empty();
        }
        return Optional.of(
                "whose offsets "
                        + start.uploadedEndOffset()
                        + " to "
                        + last.get().lastOffset()
                        + " can have records that the later uploads lack");
    }

    private static Optional<RecordBatchHeader> lastBatch(Path log) throws IOException {
        List<SegmentOnDisk> segments = DirectoryReader.segments(log);
        AtomicReference<RecordBatchHeader> last = new AtomicReference<>();
        for (int i = segments.size() - 1; i >= 0 && last.get() == null; i--) {
            // A torn write ends the log, as it does in recovery.
            var _ =
                    DirectoryReader.batches(
                            segments.get(i),
                            batch -> {
                                if (batch.crcMatches()) {
                                    last.set(batch.header());
                                }
                                return true;
                            });
        }
        return Optional.ofNullable(last.get());
    }
}
