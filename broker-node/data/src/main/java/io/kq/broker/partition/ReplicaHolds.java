package io.kq.broker.partition;

import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps compaction from removing tombstones and transaction markers while a replica is out of the
 * ISR. A replica that missed a marker could never end that transaction, and one that missed a
 * tombstone would keep the deleted key. Never blocks.
 */
record ReplicaHolds(Supplier<MetadataImage> metadata) implements Holder {

    @Override
    public List<Hold> onCompaction(PartitionLog log, long committedEnd) {
        return metadata.get().partition(log.partition()).stream()
                .flatMap(at -> at.replicas().stream().filter(id -> !at.isr().contains(id)))
                .map(id -> new Hold(Hold.Kind.REPLICA, id.toString(), Hold.NO_RECORD, true))
                .toList();
    }
}
