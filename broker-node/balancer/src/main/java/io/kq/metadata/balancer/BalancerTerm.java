package io.kq.metadata.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.balance.BalanceConfig;
import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.balance.DiskGuard;
import io.kq.metadata.balance.MoveSchedule;
import io.kq.metadata.decision.BalanceDecisions;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.image.BalancerImage;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The balancer during one controller term: one step at a time, all on the loop. */
final class BalancerTerm {

    private static final Logger LOG = LoggerFactory.getLogger(BalancerTerm.class);

    private static final Duration IDLE_TICK = Duration.ofSeconds(1);
    private static final Duration RUN_TICK = Duration.ofMillis(250);
    private static final Duration DISK_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final BalancerPorts ports;
    private final PlanPreview preview;
    private final MoveProgress progress = new MoveProgress();
    private final RevertedMoves reverted = new RevertedMoves();

    /** The start of the term, or the last step at which all brokers were down. */
    private long outageEndNanos;

    private @Nullable Planning planning;
    private boolean lastStepPlanned;
    private long nextDiskCheckNanos;
    private volatile boolean over;

    /** As of the last step. */
    private volatile List<StalledMove> stalledMoves = List.of();

    BalancerTerm(BalancerPorts ports) {
        this.ports = ports;
        this.preview = new PlanPreview(ports);
        this.outageEndNanos = ports.clock().nanoTime();
        this.nextDiskCheckNanos = outageEndNanos;
    }

    /** Any thread. */
    void end() {
        over = true;
    }

    /** Any thread. */
    List<StalledMove> stalledMoves() {
        return stalledMoves;
    }

    void tick() {
        if (over) {
            return;
        }
        CompletableFuture<Void> _ =
                completedFuture(ports.image().get())
                        .thenCompose(this::step)
                        .whenCompleteAsync(
                                (done, failure) -> stepped(failure), ports.loop()::submit);
    }

    private void stepped(@Nullable Throwable failure) {
        Duration pause =
                planning != null && ports.image().get().balancer().run().active()
                        ? RUN_TICK
                        : IDLE_TICK;
        if (failure != null) {
            // The outcome of the step is unknown, so the next one plans from the image again.
            planning = null;
            if (failure.getCause() instanceof RejectedException rejection) {
                LOG.debug("A balancing step was rejected cause={}", rejection.getMessage());
                pause = IDLE_TICK;
            } else {
                ports.bugs().accept(failure);
                pause = Duration.ofMinutes(1);
            }
        }
        stalledMoves = findStalled(ports.image().get());
        ports.loop().schedule(pause, this::tick);
    }

    private List<StalledMove> findStalled(MetadataImage image) {
        return Stream.concat(revertedMoves(image).stream(), progress.unrevertable(image).stream())
                .toList();
    }

    private List<StalledMove> revertedMoves(MetadataImage image) {
        return reverted.current(
                image, ports.config().get().moveTimeout(), ports.clock().nanoTime());
    }

    private CompletableFuture<Void> step(MetadataImage image) {
        if (image.replicaHosts().stream().allMatch(BrokerImage::fenced)) {
            outageEndNanos = ports.clock().nanoTime();
        }
        BalancerImage balancer = image.balancer();
        if (!balancer.isEnabled()) {
            planning = null;
            return balancer.run().moves().isEmpty()
                    ? completedFuture(null)
                    : advance(new Planning(ports, inputs(image)), image);
        }
        Planning current = planningFor(inputs(image));
        lastStepPlanned = current.isCheckDue();
        return lastStepPlanned ? current.check(balancer.run().active()) : advance(current, image);
    }

    private PlanInputs inputs(MetadataImage image) {
        long now = ports.clock().nanoTime();
        BalanceConfig config = ports.config().get();
        return PlanInputs.of(
                image,
                config,
                ports.clock().epochMillis(),
                Duration.ofNanos(now - outageEndNanos),
                progress.stalledTargets(config.moveTimeout(), now));
    }

    private Planning planningFor(PlanInputs inputs) {
        Planning current = planning;
        if (current == null || !isValid(current, inputs)) {
            current = new Planning(ports, inputs);
            planning = current;
        }
        return current;
    }

    /** A new plan gets one step to start moves, or repeated requests would only ever replan. */
    private boolean isValid(Planning current, PlanInputs inputs) {
        boolean isNew = lastStepPlanned && !current.schedule().pending().isEmpty();
        return isNew
                ? current.inputs().equalsExceptForRequest(inputs)
                : current.inputs().equals(inputs);
    }

    private CompletableFuture<Void> advance(Planning current, MetadataImage image) {
        BalanceConfig config = current.inputs().config();
        BalancerRun run = image.balancer().run();
        List<PartitionMove> inProgress = MoveRules.inProgress(image);
        List<PartitionMove> candidates =
                current.schedule().take(image, inProgress, move -> isCopying(move, image), config);
        return ports.survey(brokersToCheck(candidates, inProgress, image), false)
                .thenCompose(usage -> {
                    progress.observe(
                            inProgress,
                            usage,
                            image,
                            config.moveTimeout(),
                            ports.clock().nanoTime());
                    List<PartitionMove> start =
                            DiskGuard.admit(candidates, inProgress, usage, config);
                    List<TopicIdPartition> revert =
                            toRevert(inProgress, usage, current.inputs(), image);
                    Optional<BalancerRun> finish =
                            Optional.of(run)
                                    .filter(seen ->
                                            seen.active()
                                                    && seen.moves().isEmpty()
                                                    && current.isDone());
                    if (start.size() < candidates.size()) {
                        current.movesDropped();
                    }
                    boolean anyEnded = inProgress.size() < run.moves().size();
                    return start.isEmpty() && revert.isEmpty() && finish.isEmpty() && !anyEnded
                            ? completedFuture(null)
                            : submit(
                                    new BalanceOperation.Advance(start, revert, finish),
                                    inProgress,
                                    anyEnded,
                                    current);
                });
    }

    /** A stalled move that cannot be reverted may wait for ever, and must not block its target. */
    private boolean isCopying(PartitionMove move, MetadataImage image) {
        return !progress.isStalled(move)
                || MoveRules.canRevert(image.partition(move.partition()).orElseThrow());
    }

    /** Targets report their disks, and leaders the progress of their copies. */
    private Set<Integer> brokersToCheck(
            List<PartitionMove> candidates, List<PartitionMove> inProgress, MetadataImage image) {
        Set<Integer> brokers = new TreeSet<>();
        candidates.forEach(move -> brokers.addAll(move.targets()));
        long now = ports.clock().nanoTime();
        if (now - nextDiskCheckNanos >= 0) {
            nextDiskCheckNanos = now + DISK_CHECK_INTERVAL.toNanos();
            for (PartitionMove move : inProgress) {
                brokers.addAll(move.targets());
                brokers.add(image.partition(move.partition()).orElseThrow().leader());
            }
        }
        brokers.removeIf(id -> !image.isUp(id));
        return brokers;
    }

    /** Stalled moves, and those to a broker that is lost, being decommissioned, or nearly full. */
    private List<TopicIdPartition> toRevert(
            List<PartitionMove> inProgress,
            ClusterUsage usage,
            PlanInputs inputs,
            MetadataImage image) {
        return inProgress.stream()
                .filter(move ->
                        progress.isStalled(move)
                                || !Collections.disjoint(move.targets(), inputs.roles().lost())
                                || !Collections.disjoint(move.targets(), inputs.policy().excluded())
                                || DiskGuard.endangers(move, usage, inputs.config()))
                .map(PartitionMove::partition)
                .filter(id -> MoveRules.canRevert(image.partition(id).orElseThrow()))
                .toList();
    }

    private CompletableFuture<Void> submit(
            BalanceOperation.Advance step,
            List<PartitionMove> inProgress,
            boolean anyEnded,
            Planning current) {
        return ports.controller()
                .apply(step)
                .thenAcceptAsync(
                        started -> {
                            MetadataImage image = ports.image().get();
                            logStarted(step, image);
                            noteReverted(step, inProgress, image);
                            if (step.finish().isPresent() && !image.balancer().run().active()) {
                                noteEnd(current.inputs(), image);
                            }
                            if (started < step.start().size() || !step.revert().isEmpty()) {
                                current.movesDropped();
                            }
                            boolean progressed =
                                    started > 0 || anyEnded || !step.revert().isEmpty();
                            if (progressed && image.balancer().run().moves().isEmpty()) {
                                current.checkNow();
                            }
                        },
                        ports.loop()::submit);
    }

    private static void logStarted(BalanceOperation.Advance step, MetadataImage image) {
        for (PartitionMove move : step.start()) {
            if (image.partition(move.partition())
                    .filter(now -> now.targetReplicas().equals(move.after()))
                    .isPresent()) {
                LOG.info(
                        "Balancer started a move partition={}-{} before={} after={} reason={}: {}",
                        image.topicNames().get(move.partition().topicId()),
                        move.partition().partition(),
                        move.before(),
                        move.after(),
                        move.reason(),
                        move.explanation());
            }
        }
    }

    private void noteReverted(
            BalanceOperation.Advance step,
            List<PartitionMove> wereInProgress,
            MetadataImage image) {
        for (PartitionMove move : wereInProgress) {
            if (step.revert().contains(move.partition())
                    && image.partition(move.partition())
                            .filter(now -> now.targetReplicas().equals(move.before()))
                            .isPresent()) {
                boolean stalled = progress.isStalled(move);
                LOG.warn(
                        "Balancer reverted a move because {} partition={} targets={}",
                        stalled ? "it stalled" : "its target is lost, excluded or nearly full",
                        RevertedMoves.name(move, image),
                        move.targets());
                if (stalled) {
                    reverted.add(move, ports.clock().nanoTime());
                }
            }
        }
    }

    /** A run also ends when all that is left to do would involve the targets of stalled moves. */
    private void noteEnd(PlanInputs inputs, MetadataImage image) {
        BalancerRun run = image.balancer().run();
        if (inputs.roles().stalled().isEmpty()) {
            reverted.clear();
            LOG.info(
                    "Balancing finished moves={} bytes={}",
                    run.completedMoves(),
                    run.completedBytes());
        } else {
            LOG.warn(
                    "Balancing stopped early: brokers whose moves stalled get no replicas for"
                            + " balancer.move.timeout brokers={} moves={} bytes={}",
                    inputs.roles().stalled(),
                    run.completedMoves(),
                    run.completedBytes());
        }
    }

    CompletableFuture<BalanceStatus> describe(int movesMax) {
        MetadataImage image = ports.image().get();
        BalanceDecisions.requireLevel(image);
        PlanInputs inputs = inputs(image);
        Planning current = planning;
        if (current == null || !current.inputs().equals(inputs)) {
            current = new Planning(ports, inputs);
        }
        MoveSchedule schedule = current.schedule();
        Optional<String> hold = current.hold();
        List<StalledMove> stalled = findStalled(image);
        if (movesMax == 0 || !schedule.pending().isEmpty()) {
            return completedFuture(
                    new StatusReport(image, schedule, true, hold, stalled).toStatus(movesMax));
        }
        return preview.of(image, inputs)
                .thenApply(plan ->
                        new StatusReport(
                                        image,
                                        new MoveSchedule(plan),
                                        false,
                                        plan.hold().or(inputs.roles()::hold),
                                        stalled)
                                .toStatus(movesMax));
    }
}
