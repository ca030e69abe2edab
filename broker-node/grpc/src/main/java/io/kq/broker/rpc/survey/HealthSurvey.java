package io.kq.broker.rpc.survey;

import io.grpc.Channel;
import io.grpc.Status;
import io.kq.broker.census.Scans;
import io.kq.broker.health.Assessment;
import io.kq.broker.health.HealthFacts;
import io.kq.broker.health.HealthModel;
import io.kq.broker.health.LocalHealth;
import io.kq.broker.health.NodeReport;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.DescribeNodeRequest;
import io.kq.internal.v1.DescribeStorageRequest;
import io.kq.internal.v1.NodeHealthServiceGrpc;
import io.kq.internal.v1.StorageServiceGrpc;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Asks every node for its report and applies the health model. Any thread; never blocks. */
public final class HealthSurvey {

    /** A node that takes longer counts as unresponsive. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * Shards elect their first leaders, and new logs open, just after a node or a topic is reported
     * ready. A caller waits this long for such findings to clear instead of getting a false alarm.
     */
    static final Duration SETTLE_MAX = Duration.ofSeconds(3);

    private static final Duration SETTLE_PAUSE = Duration.ofMillis(200);

    private final LocalHealth local;
    private final NodeChannels channels;
    private final Scans scans;
    private final EventLoop timers;
    private final Clock clock;

    /**
     * When the current findings stop counting as brief; empty if there are none. Guarded by this.
     */
    private OptionalLong settledByNanos = OptionalLong.empty();

    public HealthSurvey(
            LocalHealth local, NodeChannels channels, Scans scans, EventLoop timers, Clock clock) {
        this.local = local;
        this.channels = channels;
        this.scans = scans;
        this.timers = timers;
        this.clock = clock;
    }

    /**
     * The health of the cluster.
     *
     * @param topicVisible whether the caller may see a topic's name
     * @param waitMax how long the caller can wait for brief findings to clear
     */
    public CompletableFuture<Assessment> assess(Predicate<String> topicVisible, Duration waitMax) {
        return assess(topicVisible, clock.nanoTime() + waitMax.toNanos());
    }

    private CompletableFuture<Assessment> assess(Predicate<String> topicVisible, long untilNanos) {
        return assessOnce(topicVisible)
                .thenCompose(assessment -> {
                    if (!isSettling(assessment) || clock.nanoTime() - untilNanos >= 0) {
                        return CompletableFuture.completedFuture(assessment);
                    }
                    CompletableFuture<Void> pause = new CompletableFuture<>();
                    timers.schedule(SETTLE_PAUSE, () -> pause.complete(null));
                    return pause.thenCompose(over -> assess(topicVisible, untilNanos));
                });
    }

    /** The wait is per episode, not per call, so a lasting fault does not slow every caller. */
    private synchronized boolean isSettling(Assessment assessment) {
        if (!assessment.mayBeSettling()) {
            settledByNanos = OptionalLong.empty();
            return false;
        }
        long nowNanos = clock.nanoTime();
        if (settledByNanos.isEmpty()) {
            settledByNanos = OptionalLong.of(nowNanos + SETTLE_MAX.toNanos());
        }
        return nowNanos - settledByNanos.getAsLong() < 0;
    }

    private CompletableFuture<Assessment> assessOnce(Predicate<String> topicVisible) {
        MetadataImage image = local.metadata().image();
        Set<Integer> others = new TreeSet<>(image.brokers().keySet());
        image.voters().voters().forEach(voter -> others.add(voter.nodeId()));
        others.remove(local.nodeId());

        Map<Integer, CompletableFuture<Optional<NodeReport>>> asked = new TreeMap<>();
        for (int id : others) {
            channels.toNode(id).ifPresent(channel -> asked.put(id, ask(id, channel)));
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenCompose(
                        all -> scans.run(() -> HealthModel.assess(facts(asked, topicVisible))));
    }

    private HealthFacts facts(
            Map<Integer, CompletableFuture<Optional<NodeReport>>> answered,
            Predicate<String> topicVisible) {
        Map<Integer, NodeReport> reports = new TreeMap<>();
        Set<Integer> unresponsive = new TreeSet<>();
        reports.put(local.nodeId(), local.report());
        answered.forEach((id, answer) ->
                answer.join()
                        .ifPresentOrElse(
                                report -> reports.put(id, report), () -> unresponsive.add(id)));
        return new HealthFacts(
                local.nodeId(),
                local.census().take(),
                reports,
                unresponsive,
                topicVisible,
                local.passwordListeners());
    }

    /** Empty if the node does not respond. */
    private static CompletableFuture<Optional<NodeReport>> ask(int id, Channel channel) {
        return UnaryCall.raw(
                        channel,
                        NodeHealthServiceGrpc.getDescribeNodeMethod(),
                        DescribeNodeRequest.getDefaultInstance(),
                        TIMEOUT)
                .thenApply(answer -> NodeReportCodec.fromProto(id, answer))
                .exceptionallyCompose(failure ->
                        Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED
                                ? askOlderVersion(id, channel)
                                : CompletableFuture.failedFuture(failure))
                .handle((report, failure) -> Optional.ofNullable(report));
    }

    private static CompletableFuture<NodeReport> askOlderVersion(int id, Channel channel) {
        return UnaryCall.raw(
                        channel,
                        StorageServiceGrpc.getDescribeStorageMethod(),
                        DescribeStorageRequest.getDefaultInstance(),
                        TIMEOUT)
                .thenApply(answer -> NodeReportCodec.fromStorage(id, answer));
    }
}
