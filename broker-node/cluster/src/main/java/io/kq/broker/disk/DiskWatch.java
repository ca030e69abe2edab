package io.kq.broker.disk;

import io.kq.metadata.controller.DiskReport;
import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.Demotion;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges this node's directories, and tells the voters. While all is well it calls nobody. Its
 * state belongs to its loop, on which nothing may wait for a disk.
 */
public final class DiskWatch {
    static final Duration TICK = Duration.ofMillis(250);

    /** Also the timeout of an exchange. While a write is overdue, there is one in each tick. */
    private static final Duration EXCHANGE_INTERVAL = Duration.ofSeconds(1);

    /** From the verdict on a slow disk until other nodes lead, even if this was the controller. */
    private static final Duration HANDOVER = Duration.ofSeconds(4);

    /** The rest of the node. No method may block or log. */
    public interface Host {
        MetadataImage image();

        DiskRules rules();

        long brokerEpoch();

        /** Sends the report to another node, and returns that node's {@link DiskWatch#latency}. */
        CompletableFuture<DiskLatency> exchange(int nodeId, DiskReport report, Duration timeout);

        /** Called in each tick. */
        void onReport(DiskReport report);

        /** Ends the clients' connections, and accepts new ones. */
        void disconnectClients();
    }

    private record Directory(SyncHistory history, StallDetector stall, SlowDetector slow) {}

    private record Response(DiskLatency latency, long askedNanos) {}

    private final int nodeId;
    private final List<Directory> directories;
    private final Host host;
    private final EventLoop loop;
    private final Clock clock;
    private final Samples cpuDelays = new Samples();
    private final Map<Integer, Response> responses = new HashMap<>();
    private long tickedNanos;
    private long exchangedNanos;
    private Condition reported = Condition.HEALTHY;
    private volatile List<WorkAge> blocked = List.of();
    private volatile Map<String, Duration> slowLatencies = Map.of();

    public DiskWatch(
            int nodeId, List<SyncHistory> histories, Host host, EventLoop loop, Clock clock) {
        long now = clock.nanoTime();
        Redundancy redundancy = new Redundancy(nodeId, host::image);
        this.nodeId = nodeId;
        this.directories =
                histories.stream()
                        .map(one ->
                                new Directory(
                                        one,
                                        new StallDetector(one, redundancy),
                                        new SlowDetector(one, now)))
                        .toList();
        this.host = host;
        this.loop = loop;
        this.clock = clock;
        this.tickedNanos = now;
        this.exchangedNanos = now;
    }

    /** It runs until its loop is closed. */
    public void start() {
        loop.schedule(TICK, this::tick);
    }

    /** Of the slowest directory; empty if none accepts writes. Any thread. */
    public Optional<DiskLatency> latency() {
        long now = clock.nanoTime();
        return directories.stream()
                .flatMap(one -> one.history().latency(now).stream())
                .reduce(DiskLatency::max);
    }

    /**
     * The directories with an overdue write, for which the node has not stepped aside. Any thread.
     */
    public List<WorkAge> blocked() {
        return blocked;
    }

    /** The latency of each slow directory for which the node does not step aside. Any thread. */
    public Map<String, Duration> slowLatencies() {
        return slowLatencies;
    }

    private void tick() {
        long now = clock.nanoTime();
        loop.schedule(TICK, this::tick);
        MetadataImage image = host.image();
        DiskRules rules = host.rules();
        Witnesses witnesses = Witnesses.of(nodeId, image);
        judge(rules, witnesses, now);
        DiskReport report = report(rules);
        host.onReport(report);
        if (report.condition() == Condition.SLOW && reported == Condition.HEALTHY) {
            loop.schedule(HANDOVER, this::releaseClients);
        }
        boolean urgent = report.condition() != reported || report.blocked();
        boolean relevant =
                report.condition() != Condition.HEALTHY
                        || Demotion.isDemoted(nodeId, image)
                        || first(one -> one.slow().isSuspect()).isPresent();
        if (urgent || (relevant && now - exchangedNanos >= EXCHANGE_INTERVAL.toNanos())) {
            exchangedNanos = now;
            reported = report.condition();
            witnesses.all().filter(id -> id != nodeId).forEach(id -> exchange(id, report, now));
        }
    }

    /**
     * A slow node learns of its demotion through that disk, which can take tens of seconds. Until
     * then it would hold the requests for partitions that it no longer leads.
     */
    private void releaseClients() {
        if (reported == Condition.SLOW) {
            host.disconnectClients();
        }
    }

    private void judge(DiskRules rules, Witnesses witnesses, long now) {
        long elapsed = now - tickedNanos;
        tickedNanos = now;
        cpuDelays.add(Math.max(0, elapsed - TICK.toNanos()), now);
        long cpuDelay = Samples.percentile(cpuDelays.within(SlowDetector.WINDOW, now), 90);
        for (Directory one : directories) {
            one.stall().observe(Math.min(elapsed, TICK.toNanos()), now);
            // An older response could be from before a stall that all nodes share.
            one.stall().judge(rules, witnesses, responsesWithin(EXCHANGE_INTERVAL, now), now);
            one.slow()
                    .judge(
                            rules,
                            cpuDelay,
                            witnesses,
                            responsesWithin(EXCHANGE_INTERVAL.multipliedBy(3), now),
                            now);
        }
        blocked =
                directories.stream()
                        .filter(one -> one.stall().isBlocked() && !one.stall().isStalled())
                        .map(one -> new WorkAge(one.history().directory(), one.stall().waited()))
                        .toList();
        slowLatencies = slowWithoutVerdict(now);
    }

    private Map<String, Duration> slowWithoutVerdict(long now) {
        Map<String, Duration> latencies = new TreeMap<>();
        for (Directory one : directories) {
            if (!one.slow().isSlow() && !one.stall().isStalled()) {
                one.slow()
                        .excessiveLatency(now)
                        .ifPresent(latency -> latencies.put(one.history().directory(), latency));
            }
        }
        return latencies;
    }

    private DiskReport report(DiskRules rules) {
        Optional<String> stalled = first(one -> one.stall().isStalled());
        Optional<String> slow = first(one -> one.slow().isSlow());
        Condition unlessStalled = slow.isPresent() ? Condition.SLOW : Condition.HEALTHY;
        return new DiskReport(
                nodeId,
                host.brokerEpoch(),
                stalled.isPresent() ? Condition.STALLED : unlessStalled,
                stalled.or(() -> slow).orElse(""),
                rules.fencesStalled() && first(one -> one.stall().isBlocked()).isPresent());
    }

    private Optional<String> first(Predicate<Directory> test) {
        return directories.stream().filter(test).map(one -> one.history().directory()).findFirst();
    }

    private Map<Integer, DiskLatency> responsesWithin(Duration age, long now) {
        return responses.entrySet().stream()
                .filter(entry -> now - entry.getValue().askedNanos() <= age.toNanos())
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().latency()));
    }

    /** A node that does not respond, or is too old to, is no evidence. */
    private void exchange(int id, DiskReport report, long now) {
        var _ =
                host.exchange(id, report, EXCHANGE_INTERVAL)
                        .thenApply(latency -> new Response(latency, now))
                        .thenAccept(response -> loop.submit(() -> responses.put(id, response)));
    }
}
