package io.kq.broker.restore;

import io.kq.broker.tiering.LaterUploads;
import io.kq.log.inspection.DirectoryReader;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.log.layout.StoreLayout;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds the logs that took writes although the object store had later uploads. The restored
 * partition continues from those uploads, which would replace the writes. Blocking.
 */
final class DivergedLogs {

    private DivergedLogs() {}

    static List<LeftAside> find(StoppedNode node, ClusterBackup backup, ObjectStore store)
            throws IOException {
        List<LeftAside> found = new ArrayList<>();
        for (Topic topic : backup.topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), i);
                TierPointer known = backup.tiers().pointers().get(id);
                if (known == null || !topic.partitions().get(i).replicas().contains(node.id())) {
                    continue;
                }
                LaterUploads later = new LaterUploads(store, TierKeys.of(id, known), known);
                for (Path root : node.directories()) {
                    Path log = new StoreLayout(root).directoryOf(id);
                    if (Files.isDirectory(log) && later.conflictWith(new LogOnDisk(log))) {
                        found.add(
                                new LeftAside(
                                        topic.name() + "-" + i,
                                        log,
                                        "whose records from offset "
                                                + known.endOffset()
                                                + " on may differ from the later uploads"));
                    }
                }
            }
        }
        return found;
    }

    private record LogOnDisk(Path directory) implements LaterUploads.LocalLog {
        @Override
        public long endOffset() throws IOException {
            return lastBatchUpTo(Long.MAX_VALUE).map(RecordBatchHeader::nextOffset).orElse(0L);
        }

        @Override
        public Optional<RecordBatchHeader> batchAt(long offset) throws IOException {
            return lastBatchUpTo(offset).filter(header -> header.nextOffset() > offset);
        }

        private Optional<RecordBatchHeader> lastBatchUpTo(long offset) throws IOException {
            List<SegmentOnDisk> segments = DirectoryReader.segments(directory);
            AtomicReference<RecordBatchHeader> last = new AtomicReference<>();
            for (int i = segments.size() - 1; i >= 0 && last.get() == null; i--) {
                // A torn write ends the log, as it does in recovery.
                var unused =
                        DirectoryReader.batches(
                                segments.get(i),
                                batch -> {
                                    boolean isInRange = batch.header().baseOffset() <= offset;
                                    if (isInRange && batch.crcMatches()) {
                                        last.set(batch.header());
                                    }
                                    return isInRange;
                                });
            }
            return Optional.ofNullable(last.get());
        }
    }
}
