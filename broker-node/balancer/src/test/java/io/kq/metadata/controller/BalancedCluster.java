package io.kq.metadata.controller;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.balance.BalanceConfig;
import io.kq.metadata.balance.BrokerUsage;
import io.kq.metadata.balancer.Balancer;
import io.kq.metadata.balancer.BalancerPorts;
import io.kq.metadata.balancer.StalledMove;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Real controllers and balancers on three voters, with simulated brokers that copy data at a fixed
 * rate. {@link BalanceInvariants} checks every committed batch.
 */
final class BalancedCluster {

    static final long MIB = 1L << 20;
    static final Duration MOVE_TIMEOUT = Duration.ofMinutes(3);
    static final BalanceConfig CONFIG =
            new BalanceConfig(
                    Duration.ofSeconds(10), Duration.ofSeconds(40), MOVE_TIMEOUT, 6, 2, 10, 80);

    private static final Duration STEP = Duration.ofMillis(250);
    private static final long COPIED_PER_STEP = 200 * MIB;

    private record Copy(TopicIdPartition partition, int brokerId) {}

    final SimulatedQuorum quorum;
    final SimulatedBrokers brokers;

    /** Disk sizes, and what other files take of them, by broker. */
    final Map<Integer, Long> capacities = new TreeMap<>();

    final Map<Integer, Long> otherBytes = new TreeMap<>();

    final Set<Integer> silent = new TreeSet<>();

    /** Brokers that are up, but whose replicas do not catch up. */
    final Set<Integer> stuck = new TreeSet<>();

    /** While set, no replica catches up. */
    boolean stalled;

    long copiedBytes;
    int sizeSurveys;

    private final Map<TopicIdPartition, Long> sizes = new HashMap<>();
    private final Map<Copy, Long> copies = new HashMap<>();
    private final Map<Integer, String> racks = new TreeMap<>();
    private final List<ManualEventLoop> loops = new ArrayList<>();
    private final List<Balancer> balancers = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final BalanceInvariants invariants = new BalanceInvariants(this);
    private long incarnations;

    BalancedCluster(long seed, boolean automatic) {
        // Brokers send no heartbeats here: they go down when their port refuses.
        ControllerConfig config =
                ControllerConfig.DEFAULT
                        .withBrokerSession(Duration.ofDays(1))
                        .withAutomaticBalancing(automatic);
        quorum = new SimulatedQuorum(3, config, RandomSource.seeded(seed), 8_000);
        brokers = new SimulatedBrokers(quorum);
        quorum.onApplied((node, delta) -> {
            if (node.id == 0) {
                invariants.check(delta);
            }
        });
        for (SimulatedQuorum.Node node : quorum.nodes) {
            ManualEventLoop loop = new ManualEventLoop(quorum.clock);
            loops.add(loop);
            balancers.add(
                    new Balancer(
                            new BalancerPorts(
                                    loop,
                                    quorum.clock,
                                    () -> node.image,
                                    () -> CONFIG,
                                    this::usage,
                                    step -> node.controller.submit(Optional.empty(), step),
                                    failures::add)));
        }
        failOver(0, false);
    }

    MetadataImage image() {
        return brokers.image();
    }

    BalancerRun run() {
        return image().balancer().run();
    }

    int startedMoves() {
        return invariants.startedMoves;
    }

    /** Elects a controller while the balancer's step is submitted but not committed. */
    void failOver(int voter, boolean stepCommits) {
        loops.forEach(ManualEventLoop::runDue);
        quorum.runLoops();
        balancers.forEach(Balancer::deactivate);
        quorum.elect(voter, stepCommits);
        quorum.settle();
        balancers.get(voter).activate();
    }

    void add(int id, String rack) {
        racks.put(id, rack);
        capacities.putIfAbsent(id, 1_000_000 * MIB);
        start(id);
    }

    void start(int id) {
        Registration registration =
                new Registration(
                        id,
                        new UUID(++incarnations, id),
                        SimulatedQuorum.CLUSTER,
                        List.of(),
                        racks.getOrDefault(id, ""),
                        List.of(new UUID(7, id)),
                        true,
                        OptionalLong.empty(),
                        "test",
                        false);
        CompletableFuture<Long> epoch = brokers.controller().register(registration);
        quorum.settle();
        quorum.probes.put(id, Answer.ANSWERED);
        brokers.heartbeat(id, epoch.join(), false);
        assertThat(image().isUp(id)).isTrue();
    }

    void create(String name, int partitions, int replicas, LongSupplier bytes) {
        create(
                new CreateTopic(name, partitions, replicas, List.of(), Map.of(), false, false),
                bytes);
    }

    void create(CreateTopic topic, LongSupplier bytes) {
        TopicCreation created = brokers.call(topic);
        for (int i = 0; i < created.assignments().size(); i++) {
            sizes.put(new TopicIdPartition(created.topicId(), i), bytes.getAsLong());
        }
    }

    int command(Action action) {
        return brokers.call(new BalanceOperation.Control(BalanceCommand.of(action)));
    }

    BalanceStatus status() {
        CompletableFuture<BalanceStatus> status =
                balancers.get(quorum.leader).describe(BalanceStatus.MOVES_MAX);
        advance(STEP);
        return status.join();
    }

    List<StalledMove> stalledMoves() {
        return balancers.get(quorum.leader).stalledMoves();
    }

    void advance(Duration time) {
        for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
            quorum.clock.advance(STEP);
            quorum.nodes.get(0).applyAll();
            loops.forEach(ManualEventLoop::runDue);
            quorum.settle();
            quorum.nodes.get(0).applyAll();
            assertThat(failures).isEmpty();
            if (!stalled) {
                replicate();
            }
        }
    }

    /** Advances until the condition holds, which it must within ten simulated minutes. */
    void until(String what, BooleanSupplier condition) {
        for (long steps = Duration.ofMinutes(10).dividedBy(STEP);
                !condition.getAsBoolean();
                steps--) {
            assertThat(steps).as(what).isPositive();
            advance(STEP);
        }
    }

    /** Waits until a run that is due has started and ended. */
    void balance() {
        advance(CONFIG.settleTime().plusSeconds(3));
        until("the run ends", () -> !run().active() && run().moves().isEmpty());
    }

    long size(TopicIdPartition partition) {
        return sizes.getOrDefault(partition, 0L);
    }

    /** The replicas that each broker has, counting those that are being copied. */
    Map<Integer, List<TopicIdPartition>> replicas(MetadataImage image) {
        Map<Integer, List<TopicIdPartition>> replicas = new TreeMap<>();
        image.brokers().keySet().forEach(id -> replicas.put(id, new ArrayList<>()));
        forEach(
                image,
                (id, partition) ->
                        partition
                                .replicas()
                                .forEach(broker ->
                                        replicas.computeIfAbsent(broker, none -> new ArrayList<>())
                                                .add(id)));
        return replicas;
    }

    List<Integer> replicaCounts() {
        return replicas(image()).values().stream().map(List::size).toList();
    }

    long logBytes(int brokerId, MetadataImage image) {
        return replicas(image).getOrDefault(brokerId, List.of()).stream()
                .mapToLong(this::size)
                .sum();
    }

    long capacity(int brokerId) {
        return capacities.getOrDefault(brokerId, 0L);
    }

    long freeBytes(int brokerId, MetadataImage image) {
        return capacity(brokerId)
                - logBytes(brokerId, image)
                - otherBytes.getOrDefault(brokerId, 0L);
    }

    static void forEach(MetadataImage image, BiConsumer<TopicIdPartition, PartitionImage> action) {
        for (TopicImage topic : image.topics().values()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                action.accept(new TopicIdPartition(topic.id(), i), topic.partitions().get(i));
            }
        }
    }

    private CompletableFuture<BrokerUsage> usage(int brokerId, boolean withSizes) {
        MetadataImage image = image();
        if (!image.isUp(brokerId) || silent.contains(brokerId)) {
            return failedFuture(new IOException("unreachable"));
        }
        List<BrokerUsage.TopicSizes> led = new ArrayList<>();
        if (withSizes) {
            sizeSurveys++;
            forEach(
                    image,
                    (id, partition) -> {
                        if (partition.leader() == brokerId) {
                            led.add(
                                    new BrokerUsage.TopicSizes(
                                            id.topicId(),
                                            new int[] {id.partition()},
                                            new long[] {size(id)}));
                        }
                    });
        }
        BrokerUsage.Disk disk =
                new BrokerUsage.Disk(capacity(brokerId), freeBytes(brokerId, image), 0);
        return completedFuture(
                new BrokerUsage(
                        logBytes(brokerId, image),
                        List.of(disk),
                        1_000,
                        led,
                        copyLags(brokerId, image)));
    }

    /** The unfinished copies start again from nothing, as on a replaced disk. */
    void loseCopies() {
        copies.clear();
    }

    private Map<TopicIdPartition, Long> copyLags(int leader, MetadataImage image) {
        Map<TopicIdPartition, Long> lags = new HashMap<>();
        for (PartitionMove move : MoveRules.inProgress(image)) {
            TopicIdPartition id = move.partition();
            PartitionImage partition = image.partition(id).orElseThrow();
            if (partition.leader() == leader) {
                lags.put(
                        id,
                        move.targets().stream()
                                .filter(target -> !partition.isr().contains(target))
                                .mapToLong(target ->
                                        size(id) - copies.getOrDefault(new Copy(id, target), 0L))
                                .sum());
            }
        }
        return lags;
    }

    /** Each leader adds at most one replica that has caught up to its ISR. */
    private void replicate() {
        MetadataImage image = image();
        Set<Copy> wanted = new HashSet<>();
        forEach(
                image,
                (id, partition) -> {
                    int caughtUp = -1;
                    for (int broker : partition.replicas()) {
                        if (!partition.isr().contains(broker)) {
                            Copy copy = new Copy(id, broker);
                            wanted.add(copy);
                            if (partition.hasLeader()
                                    && image.isActive(broker)
                                    && !stuck.contains(broker)
                                    && (!partition.adding().contains(broker) || isCopied(copy))) {
                                caughtUp = broker;
                            }
                        }
                    }
                    if (caughtUp >= 0) {
                        expandIsr(id, partition, caughtUp);
                    }
                });
        copies.keySet().retainAll(wanted);
    }

    private boolean isCopied(Copy copy) {
        long missing = size(copy.partition()) - copies.getOrDefault(copy, 0L);
        long bytes = Math.min(missing, COPIED_PER_STEP);
        copies.merge(copy, bytes, Long::sum);
        copiedBytes += bytes;
        return bytes == missing;
    }

    private void expandIsr(TopicIdPartition id, PartitionImage partition, int joining) {
        List<IsrProposal.Member> members =
                Stream.concat(partition.isr().stream(), Stream.of(joining))
                        .map(broker -> new IsrProposal.Member(broker, brokers.epoch(broker)))
                        .toList();
        IsrProposal proposal =
                new IsrProposal(
                        id.topicId(),
                        id.partition(),
                        partition.leaderEpoch(),
                        partition.partitionEpoch(),
                        members);
        assertThat(
                        brokers.call(
                                new AlterIsr(
                                        partition.leader(),
                                        brokers.epoch(partition.leader()),
                                        List.of(proposal))))
                .containsExactly(Optional.empty());
    }
}
