package io.kq.metadata.balancer;

import io.kq.metadata.balance.BalanceConfig;
import io.kq.metadata.balance.BrokerUsage;
import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the balancer is given.
 *
 * @param image the newest committed one, which includes every step that {@code controller} has
 *     completed
 * @param controller submits a step to this node's controller
 * @param bugs is told why a step failed unexpectedly; the balancer pauses, then plans again
 */
public record BalancerPorts(
        EventLoop loop,
        Clock clock,
        Supplier<MetadataImage> image,
        Supplier<BalanceConfig> config,
        UsageProbe probe,
        Function<BalanceOperation, CompletableFuture<Integer>> controller,
        Consumer<Throwable> bugs) {

    /** Asks a broker for its disk use. */
    @FunctionalInterface
    public interface UsageProbe {
        /** Never blocks. Fails if the broker does not respond in time. */
        CompletableFuture<BrokerUsage> describe(int brokerId, boolean withSizes);
    }

    /** Asks the brokers at once. Completes on the loop, without those that did not respond. */
    CompletableFuture<ClusterUsage> survey(Collection<Integer> brokerIds, boolean withSizes) {
        Map<Integer, BrokerUsage> reports = new ConcurrentHashMap<>();
        CompletableFuture<?>[] calls =
                brokerIds.stream()
                        .map(id ->
                                probe.describe(id, withSizes)
                                        .thenAccept(usage -> reports.put(id, usage)))
                        .map(call -> call.exceptionally(Bugs.orSkip("Failed to survey a broker")))
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(calls)
                .thenApplyAsync(done -> new ClusterUsage(reports, withSizes), loop::submit);
    }
}
