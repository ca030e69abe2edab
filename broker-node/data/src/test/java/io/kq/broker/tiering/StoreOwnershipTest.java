package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectStore;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StoreOwnershipTest {

    private static final Moment NOW = new Moment(0, 0);
    private static final Moment LATER = new Moment(0, Duration.ofMinutes(1).toNanos());

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final RandomSource random = RandomSource.seeded(1);
    private final Map<String, MetadataImage> images = new HashMap<>();

    private StoreOwnership node(String cluster, ObjectStore used) {
        images.computeIfAbsent(
                cluster,
                id -> ImageRecords.restore(List.of(new ClusterCreated(id, 1, 1, 0)), 1, 1));
        Supplier<MetadataImage> image = () -> Objects.requireNonNull(images.get(cluster));
        Function<TierCommit, CompletableFuture<Void>> commits =
                commit -> {
                    List<MetadataRecord> records =
                            TierDecisions.commit(
                                            new CommitTiers(0, List.of(commit)),
                                            image.get(),
                                            new Turn(0, 0, random))
                                    .records();
                    images.put(
                            cluster, ImageTransition.applyStrictly(image.get(), records).after());
                    return CompletableFuture.completedFuture(null);
                };
        Duration any = Duration.ofSeconds(1);
        return new StoreOwnership(
                new TierServices(
                        Optional.of(used),
                        image,
                        commits,
                        new TieringConfig(any, any, any),
                        random));
    }

    private StoreOwnership owner() throws IOException {
        StoreOwnership owner = node("a", store);
        assertThat(owner.check(NOW)).as("before the claim is committed").isFalse();
        assertThat(owner.check(NOW)).isTrue();
        return owner;
    }

    @Test
    void aSecondClusterWritesNothing() throws IOException {
        StoreOwnership owner = owner();
        assertThatThrownBy(() -> node("b", store).check(NOW))
                .hasMessageContaining("belongs to another cluster");
        assertThat(store.keys()).hasSize(1);
        assertThat(owner.check(LATER)).isTrue();
    }

    @Test
    void theLoserOfARaceWithdrawsItsClaim() throws IOException {
        store.faults((request, key) -> {
            if (request == ObjectStore.Request.PUT) {
                store.overwrite("owners/a/claim", new byte[1]);
            }
            return MemoryObjectStore.Fault.NONE;
        });

        assertThatThrownBy(() -> node("b", store).check(NOW))
                .hasMessageContaining("belongs to another cluster");
        assertThat(store.keys()).containsExactly("owners/a/claim");
    }

    @Test
    void aTakeoverStopsTheOwnerAndAdmitsTheRestoredCluster() throws IOException {
        StoreOwnership owner = owner();
        StoreTakeover takeover = new StoreTakeover(store);
        takeover.handTo("b");
        Moment settled = new Moment(0, StoreTakeover.SETTLES_AFTER.toNanos());
        assertThatThrownBy(() -> owner.check(settled))
                .hasMessageContaining("belongs to another cluster");
        assertThat(takeover.owners().restored()).containsExactly("b");

        StoreOwnership restored = node("b", store);
        assertThat(restored.check(settled)).isFalse();
        assertThat(restored.check(settled)).isTrue();
        assertThat(takeover.owners().started()).containsExactly("b");
        assertThat(store.keys()).hasSize(1);
    }

    @Test
    void aTakeoverAlsoStopsAStepThatHasBegun() throws IOException {
        ManualClock clock = new ManualClock();
        StoreOwnership owner = node("a", store);
        owner.check(Moment.of(clock));
        ObjectStore owned = new OwnedStore(store, owner, clock);
        owned.put("topics/a", StoreOwnership.CONTENT);

        new StoreTakeover(store).handTo("b");
        clock.advance(StoreTakeover.SETTLES_AFTER);

        assertThatThrownBy(() -> owned.delete("topics/a")).hasMessageContaining("another cluster");
        assertThatThrownBy(() -> owned.put("topics/b", StoreOwnership.CONTENT))
                .hasMessageContaining("another cluster");
        assertThat(store.keys()).containsExactly("owners/b/restore", "topics/a");
    }

    @Test
    void aNodeWithAnotherStoreIsRefused() throws IOException {
        owner();
        assertThatThrownBy(() -> node("a", new MemoryObjectStore()).check(NOW))
                .hasMessageContaining("not the same on every node");
    }

    @Test
    void aClusterStopsWhenItsOwnerObjectIsGone() throws IOException {
        StoreOwnership owner = owner();
        store.keys().forEach(store::remove);
        assertThatThrownBy(() -> owner.check(LATER))
                .hasMessageContaining("lacks this cluster's owner object");
        assertThat(owner.problem()).isPresent();
    }
}
