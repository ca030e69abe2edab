package io.kq.broker.request.group;

import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.image.MetadataImage;
import java.util.Optional;
import java.util.function.Supplier;

/** The coordination shards on this node. Any thread. */
public interface LocalShards {

    /** The shard's coordinator, active or not; empty if this node does not store the shard. */
    Optional<CoordinatorLoop> coordinator(int shard);

    /** Metadata at least as new as the coordinators', so that every assigned topic has a name. */
    MetadataImage image();

    /**
     * The shards of a node.
     *
     * @param quorum empty while the node is not a voter
     */
    static LocalShards of(MetadataSource metadata, Supplier<Optional<MetadataQuorum>> quorum) {
        return new LocalShards() {
            @Override
            public Optional<CoordinatorLoop> coordinator(int shard) {
                return quorum.get().flatMap(voter -> voter.coordination().coordinator(shard));
            }

            @Override
            public MetadataImage image() {
                return quorum.get().map(MetadataQuorum::image).orElseGet(metadata::image);
            }
        };
    }
}
