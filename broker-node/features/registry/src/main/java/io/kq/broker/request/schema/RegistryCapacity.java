package io.kq.broker.request.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How large the registry may grow. Any node may have to hold all of it, so the lowest limit of any
 * node applies, and the leader asks the others for theirs. Only growth is checked: a registry over
 * the limit is still read, and can shrink. Any thread; never blocks.
 */
public final class RegistryCapacity {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryCapacity.class);

    /** Between two questions to a node, and between two log lines. */
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private record Question(CompletableFuture<?> answered, long atNanos) {}

    private final LongSupplier ownLimit;
    private final StoreHeap sharedHeap;
    private final Supplier<Set<Integer>> otherNodes;
    private final IntFunction<CompletableFuture<Long>> askLimit;
    private final Clock clock;

    /** The last answer of each node. It stays while the node is down. */
    private final Map<Integer, Long> limits = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private final Map<Integer, Question> questions = new HashMap<>();

    /** Guarded by this. */
    private long quietUntilNanos;

    /**
     * Nobody has been asked yet.
     *
     * @param sharedHeap what this node's stores have left together
     * @param askLimit gets another node's limit, or fails within a short timeout
     */
    public RegistryCapacity(
            LongSupplier ownLimit,
            StoreHeap sharedHeap,
            Supplier<Set<Integer>> otherNodes,
            IntFunction<CompletableFuture<Long>> askLimit,
            Clock clock) {
        this.ownLimit = ownLimit;
        this.sharedHeap = sharedHeap;
        this.otherNodes = otherNodes;
        this.askLimit = askLimit;
        this.clock = clock;
        this.quietUntilNanos = clock.nanoTime();
    }

    /** The lowest limit that this node knows. */
    public long limitBytes() {
        return limits.values().stream().reduce(ownLimit.getAsLong(), Math::min);
    }

    /** Asks the nodes whose answer is old. Completes when they have answered or timed out. */
    synchronized CompletableFuture<?> refresh() {
        Set<Integer> nodes = otherNodes.get();
        questions.keySet().retainAll(nodes);
        limits.keySet().retainAll(nodes);
        long now = clock.nanoTime();
        for (int node : nodes) {
            Question last = questions.get(node);
            if (last == null || now - last.atNanos() >= INTERVAL.toNanos()) {
                questions.put(node, new Question(ask(node), now));
            }
        }
        return CompletableFuture.allOf(
                questions.values().stream()
                        .map(Question::answered)
                        .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> ask(int node) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(askLimit::apply)
                .thenAccept(limit -> limits.put(node, limit))
                .exceptionally(Bugs.orSkip("Failed to ask a node"));
    }

    /**
     * Called before a change that makes the registry larger.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    public void checkGrowth(long fromBytes, long toBytes) {
        long own = limitBytes();
        long limit = sharedHeap.limit(fromBytes, own, 1);
        if (toBytes <= limit) {
            return;
        }
        String message =
                "The schema registry would take "
                        + toBytes
                        + " bytes, but "
                        + (toBytes > own
                                ? "the lowest schema.registry.max.bytes of any node is " + own
                                : "max.store.bytes leaves it only " + limit)
                        + ". Permanently delete schemas, or raise that setting and the heap on"
                        + " all nodes.";
        if (isLogDue()) {
            LOG.warn("Rejected a change: {}", message);
        }
        throw new RejectedException(ErrorCode.LIMIT_EXCEEDED, message);
    }

    private synchronized boolean isLogDue() {
        long now = clock.nanoTime();
        if (now - quietUntilNanos < 0) {
            return false;
        }
        quietUntilNanos = now + INTERVAL.toNanos();
        return true;
    }
}
