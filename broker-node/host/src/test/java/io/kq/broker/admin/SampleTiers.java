package io.kq.broker.admin;

import io.kq.broker.tiering.TierStatus;
import io.kq.broker.tiering.TieredStorage;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MeteredObjectStore;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Tiered storage with one partition and no requests. */
final class SampleTiers {

    private SampleTiers() {}

    static TieredStorage one(Clock clock) {
        Duration timeout = Duration.ofSeconds(20);
        MeteredObjectStore store = new MeteredObjectStore(new MemoryObjectStore(), clock, timeout);
        RemoteLogs.Limits limits = new RemoteLogs.Limits(8 << 20, 1, timeout);
        TierStatus tier =
                new TierStatus(
                        new TopicIdPartition(new UUID(1, 1), 0),
                        new TopicPartition("history", 0),
                        100,
                        900,
                        2,
                        20,
                        Duration.ofSeconds(7),
                        Optional.empty());
        return new TieredStorage(
                store,
                new RemoteLogs(store, limits, task -> {}, new RequestHeap(64 << 20), clock),
                () -> List.of(tier),
                Optional::empty,
                id -> 0);
    }
}
