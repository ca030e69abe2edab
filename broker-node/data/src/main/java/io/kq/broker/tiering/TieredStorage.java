package io.kq.broker.tiering;

import io.kq.log.remote.MeteredObjectStore;
import io.kq.log.remote.read.DamagedObject;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The state of a node's tiered storage, for health, metrics and describe. Any thread; never blocks.
 *
 * @param led as {@link Tiering#status}
 * @param storeProblem as {@link Tiering#storeProblem}
 * @param localStart of a replica on this node; -1 if its log is not open
 */
public record TieredStorage(
        MeteredObjectStore store,
        RemoteLogs reads,
        Supplier<List<TierStatus>> led,
        Supplier<Optional<String>> storeProblem,
        ToLongFunction<TopicIdPartition> localStart) {

    /** The objects that reads have found missing or damaged, and that a tier still needs. */
    public List<DamagedObject> damaged(MetadataImage image) {
        return reads.damaged(object ->
                image.tiers().pointer(object.id()).filter(object::isNeededBy).isPresent());
    }
}
