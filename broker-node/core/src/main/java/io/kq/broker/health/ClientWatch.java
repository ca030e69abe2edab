package io.kq.broker.health;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.Scans;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.metadata.Coordination;
import io.kq.metadata.Coordination.KeptShard;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupActivity;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Takes the samples of a voter's {@link ClientFindings}, one at a time. */
public final class ClientWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Until all shards have leaders: a later election must not pass for their first. */
    private static final Duration STARTING_INTERVAL = Duration.ofMillis(200);

    private final int nodeId;
    private final Supplier<Optional<MetadataQuorum>> quorum;
    private final MetadataSource metadata;
    private final PartitionCensus census;
    private final Clock clock;
    private final long startMillis;
    private final long startNanos;
    private final ClientFindings findings = new ClientFindings();
    private volatile boolean starting = true;

    /** The last term in which this node has led each shard. */
    private final Map<Integer, Long> ledTerms = new ConcurrentHashMap<>();

    public ClientWatch(
            int nodeId,
            Supplier<Optional<MetadataQuorum>> quorum,
            MetadataSource metadata,
            Clock clock) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.metadata = metadata;
        this.clock = clock;
        census = new PartitionCensus(nodeId, metadata::image);
        startMillis = clock.epochMillis();
        startNanos = clock.nanoTime();
    }

    public NodeReport addTo(NodeReport report) {
        // A broker's own findings end with its return, which may be before the next sample.
        sampleBrokers();
        boolean mayWarn = metadata.image().cluster().hasDefault(ChangedDefault.CLIENT_FINDINGS);
        return report.withFindings(findings.of(now(), nodeId, mayWarn, this::isUnavailable));
    }

    /** Samples until {@code timers} is closed. */
    public void run(Scans scans, EventLoop timers) {
        sampleBrokers();
        Optional<Coordination> voter = quorum.get().map(MetadataQuorum::coordination);
        if (voter.isEmpty()) {
            findings.sample(now(), false, GroupActivity.NONE);
            timers.schedule(INTERVAL, () -> run(scans, timers));
            return;
        }
        var _ =
                scans.run(() -> isOutage(voter.get()))
                        .thenCompose(outage -> sample(voter.get(), outage))
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                Bugs.reportIfBug("Failed to check the progress of groups", failure);
                            }
                            timers.schedule(
                                    starting ? STARTING_INTERVAL : INTERVAL,
                                    () -> run(scans, timers));
                        });
    }

    private CompletableFuture<Void> sample(Coordination voter, boolean outage) {
        voter.shardStatuses()
                .forEach((shard, status) -> {
                    // A shard's first term is no failover.
                    if (status.leaderId() == nodeId
                            && status.term() > ledTerms.getOrDefault(shard, 1L)) {
                        ledTerms.put(shard, status.term());
                        findings.tookOver(now());
                    }
                });
        return activity(voter).thenAccept(groups -> findings.sample(now(), outage, groups));
    }

    /** Synchronized, so that no image is sampled after a newer one. */
    private synchronized void sampleBrokers() {
        findings.sampleBrokers(now(), metadata.image().allBrokers());
    }

    private Duration now() {
        return Duration.ofNanos(clock.nanoTime() - startNanos);
    }

    private CompletableFuture<GroupActivity> activity(Coordination voter) {
        return voter.shardStatuses().keySet().stream()
                .map(voter::coordinator)
                .flatMap(Optional::stream)
                .filter(CoordinatorLoop::isActive)
                .map(CoordinatorLoop::activity)
                .reduce(
                        CompletableFuture.completedFuture(GroupActivity.NONE),
                        (sum, next) -> sum.thenCombine(next, GroupActivity::plus));
    }

    private boolean isOutage(Coordination voter) {
        List<Integer> leaders =
                voter.shardStatuses().values().stream()
                        .map(MetadataQuorum.Status::leaderId)
                        .toList();
        boolean leaderless = leaders.isEmpty() || leaders.stream().anyMatch(id -> id < 0);
        if (starting) {
            // A slow start is no outage, unless the cluster has waited for this node.
            return !leaderless
                    && finishStart(voter.shards(), Collections.frequency(leaders, nodeId));
        }
        return leaderless || isUnavailable();
    }

    private boolean isUnavailable() {
        return metadata.controller().nodeId() < 0
                || census.take().degraded().anyMatch(ClientWatch::isUnwritable);
    }

    /** A node that leads a shard from its start has found it without a leader. */
    private boolean finishStart(List<KeptShard> shards, int ledCount) {
        starting = shards.stream().filter(KeptShard::coordinated).count() < ledCount;
        if (starting || ledCount == 0) {
            return false;
        }
        OptionalLong lastUse =
                shards.stream()
                        .flatMap(shard -> shard.image().groups().values().stream())
                        .filter(known -> !known.group().isEmpty())
                        .flatMapToLong(ClientWatch::useTimes)
                        .filter(millis -> millis < startMillis)
                        .max();
        lastUse.ifPresent(
                millis -> findings.restartedAfterOutage(Duration.ofMillis(millis - startMillis)));
        return lastUse.isPresent();
    }

    private static LongStream useTimes(GroupImage group) {
        return LongStream.concat(
                LongStream.of(group.changedAtMillis()),
                group.offsets().values().stream().mapToLong(CommittedOffset::atMillis));
    }

    static boolean isUnwritable(TopicPartitionImage partition) {
        PartitionImage state = partition.state();
        return !state.hasLeader()
                || (state.isUnderReplicated()
                        && state.isr().size() < partition.topic().minIsr(state));
    }
}
