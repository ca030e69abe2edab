package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the tiers of one node share.
 *
 * @param configured empty if the node has no store
 * @param image the node's newest
 * @param commits asks the controller; after a failure the outcome is unknown
 */
record TierServices(
        Optional<ObjectStore> configured,
        Supplier<MetadataImage> image,
        Function<TierCommit, CompletableFuture<Void>> commits,
        TieringConfig config,
        RandomSource random) {

    /** The same with a store that only its owner can change. */
    TierServices ownedBy(StoreOwnership ownership, Clock clock) {
        return new TierServices(
                configured.map(store -> new OwnedStore(store, ownership, clock)),
                image,
                commits,
                config,
                random);
    }

    ObjectStore store() {
        return configured.orElseThrow(() ->
                new RejectedException(
                        ErrorCode.FAILED_PRECONDITION,
                        "remote.storage.url is not set on this node"));
    }
}
