package io.kq.broker.request.schema;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.ManualClock;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.StoreHeap;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RegistryCapacityTest {

    private final ManualClock clock = new ManualClock();
    private final Map<Integer, CompletableFuture<Long>> asked = new HashMap<>();
    private Set<Integer> others = Set.of(1, 2);
    private long sharedFreeBytes = Long.MAX_VALUE;
    private final RegistryCapacity capacity =
            new RegistryCapacity(
                    () -> 1_000,
                    new StoreHeap(MemoryPlan.PROCESS, () -> sharedFreeBytes, 0),
                    () -> others,
                    node -> asked.compute(node, (same, old) -> new CompletableFuture<>()),
                    clock);

    @Test
    void theSmallestNodeSetsTheLimitUntilItLeavesTheCluster() {
        CompletableFuture<?> first = capacity.refresh();
        requireNonNull(asked.get(1)).complete(2_000L);
        assertThat(first).isNotDone();
        requireNonNull(asked.get(2)).complete(500L);
        assertThat(first).isCompleted();
        assertThatCode(() -> capacity.checkGrowth(0, 500)).doesNotThrowAnyException();
        assertThatThrownBy(() -> capacity.checkGrowth(0, 501))
                .hasMessageContaining("501 bytes")
                .hasMessageContaining("schema.registry.max.bytes of any node is 500");

        clock.advance(RegistryCapacity.INTERVAL);
        CompletableFuture<?> second = capacity.refresh();
        asked.values().forEach(down -> down.completeExceptionally(new IOException()));
        assertThat(second).isCompleted();
        assertThat(capacity.limitBytes()).isEqualTo(500);

        others = Set.of(1);
        assertThat(capacity.refresh()).isCompleted();
        assertThat(capacity.limitBytes()).isEqualTo(1_000);
    }

    @Test
    void otherStoresCanLeaveLessThanTheLimit() {
        sharedFreeBytes = 100;
        assertThatCode(() -> capacity.checkGrowth(200, 300)).doesNotThrowAnyException();
        assertThatThrownBy(() -> capacity.checkGrowth(200, 301))
                .hasMessageContaining("max.store.bytes");
    }
}
