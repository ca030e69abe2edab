package io.kq.metadata.coordinator;

import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The dependencies and settings of one shard's coordinator.
 *
 * @param log appends a batch; any failure means that the outcome is unknown. Any thread
 * @param committed the image with all entries that this node has applied. Any thread
 * @param readyTerm the term in which this node is ready to lead, or empty. Any thread
 * @param followed whether the shard has other voters. Any thread
 * @param decisions the factory of group operations
 * @param commitStall how long a batch may stay uncommitted before new operations are rejected,
 *     because another coordinator may have taken over
 * @param offsetsRetention how long a group without members or commits is kept; empty for no limit
 */
public record CoordinatorPorts(
        EventLoop loop,
        Clock clock,
        Function<ShardBatch, CompletableFuture<AppliedEntry>> log,
        Supplier<ShardImage> committed,
        Supplier<OptionalLong> readyTerm,
        BooleanSupplier followed,
        GroupDecisions decisions,
        Duration commitStall,
        Optional<Duration> offsetsRetention) {}
