package io.kq.broker.history;

import io.kq.metadata.Coordination;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.shard.GroupImage;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks all nodes every five seconds how much they have moved, while this node is a voter: then it
 * has what groups have committed, and can tell how far they are behind. Every voter does, so that a
 * node that dies takes no history with it. Runs on a loop of its own.
 */
public final class HistoryKeeper implements AutoCloseable {

    /** Within a step, so that a late timer does not leave one out. */
    private static final long OFFSET_MILLIS = 500;

    /** It may take a tenth of the time at most; where it takes more, it is done less often. */
    private static final int PAUSE_FACTOR = 10;

    private final ClusterHistory history;
    private final MetadataSource metadata;
    private final Supplier<Optional<Coordination>> coordination;
    private final Survey survey;
    private final Clock clock;
    private final EventLoop loop;
    private final SamplingBudget budget = new SamplingBudget();

    /** Asks nodes. */
    @FunctionalInterface
    public interface Survey {
        /** Fails soon if the node does not answer. */
        CompletableFuture<NodeTraffic> ask(int nodeId, boolean totalsOnly);
    }

    /**
     * Begins.
     *
     * @param coordination of this node; empty while it is no voter
     */
    public HistoryKeeper(
            ClusterHistory history,
            MetadataSource metadata,
            Supplier<Optional<Coordination>> coordination,
            Survey survey,
            Clock clock,
            FaultHandler faults) {
        this.history = history;
        this.metadata = metadata;
        this.coordination = coordination;
        this.survey = survey;
        this.clock = clock;
        this.loop = EventLoop.start("kq-history", faults);
        loop.submit(this::measure);
    }

    private void measure() {
        Optional<Coordination> groups = coordination.get();
        if (groups.isEmpty()) {
            next(0);
            return;
        }
        Set<Integer> up =
                metadata.image().allBrokers().stream()
                        .filter(broker -> !broker.fenced())
                        .map(BrokerImage::id)
                        .collect(Collectors.toSet());
        Map<Integer, CompletableFuture<NodeTraffic>> asked = new HashMap<>();
        long partitionCount =
                metadata.image().topics().values().stream()
                        .mapToLong(topic -> topic.partitions().size())
                        .sum();
        boolean totalsOnly = !budget.admits(partitionCount);
        up.forEach(node -> asked.put(node, survey.ask(node, totalsOnly)));
        CompletableFuture<?> _ =
                CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                        .whenComplete((done, failure) ->
                                loop.submit(() -> add(up, asked, groups.get(), totalsOnly)));
    }

    private void add(
            Set<Integer> up,
            Map<Integer, CompletableFuture<NodeTraffic>> asked,
            Coordination coordinated,
            boolean totalsOnly) {
        long begun = clock.nanoTime();
        Map<Integer, NodeTraffic> answers = new HashMap<>();
        asked.forEach((node, answer) -> {
            if (!answer.isCompletedExceptionally()) {
                answers.put(node, answer.join());
            }
        });
        MetadataImage image = metadata.image();
        List<GroupImage> groups =
                coordinated.shards().stream()
                        .flatMap(shard -> shard.image().groups().values().stream())
                        .toList();
        Reading reading =
                new Reading(clock.epochMillis(), begun, up, answers, groups, image.topicNames());
        if (totalsOnly) {
            history.addTotals(reading);
        } else {
            history.add(reading);
        }
        next(clock.nanoTime() - begun);
    }

    private void next(long tookNanos) {
        long step = Span.HOUR.stepMillis();
        long rest = Duration.ofNanos(tookNanos).toMillis() * PAUSE_FACTOR;
        long untilNext = step - Math.floorMod(clock.epochMillis(), step) + OFFSET_MILLIS;
        loop.schedule(Duration.ofMillis(untilNext + rest / step * step), this::measure);
    }

    @Override
    public void close() {
        loop.close();
    }
}
