package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.metadata.controller.ReplicaProbe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What nodes and the controller say to each other: late, or cut off by the schedule. */
final class ControllerCalls implements ReplicaProbe {

    private final World world;

    ControllerCalls(World world) {
        this.world = world;
    }

    /**
     * A node's request to a voter. The handler is called with what comes back, if anything does.
     */
    <R> void call(
            SimulatedProcess from,
            int voter,
            int lateMillis,
            Function<SimulatedController, CompletableFuture<R>> request,
            BiConsumer<@Nullable R, @Nullable RejectedException> handler) {
        int id = from.node().id();
        int most = world.random().nextInt(20) == 0 ? 1_500 : world.callMillisMax;
        int delay = lateMillis + 1 + world.random().nextInt(most);
        world.time()
                .after(
                        delay,
                        () -> {
                            if (world.cutToController[id]) {
                                return;
                            }
                            CompletableFuture<?> _ =
                                    request.apply(world.quorum().voter(voter))
                                            .whenComplete((reply, failure) ->
                                                    answer(id, reply, failure, handler));
                            world.quorum().run();
                        });
    }

    private <R> void answer(
            int id,
            @Nullable R reply,
            @Nullable Throwable failure,
            BiConsumer<@Nullable R, @Nullable RejectedException> handler) {
        world.time()
                .after(
                        1 + world.random().nextInt(world.callMillisMax),
                        () -> {
                            if (!world.cutFromController[id]) {
                                handler.accept(
                                        reply,
                                        failure instanceof RejectedException refusal
                                                ? refusal
                                                : null);
                            }
                        });
    }

    /** The machine of a process that ended says so. */
    void hearEndOf(SimulatedProcess ended) {
        int id = ended.node().id();
        long epoch = ended.brokerEpoch();
        world.time()
                .after(
                        1 + world.random().nextInt(60),
                        () -> {
                            if (!world.cutToController[id]) {
                                world.quorum().voter(0).controller.streamBroken(id, epoch);
                                world.quorum().voter(1).controller.streamBroken(id, epoch);
                                world.quorum().run();
                            }
                        });
    }

    void left(SimulatedProcess process, long epoch) {
        int id = process.node().id();
        world.quorum().voter(world.quorum().active()).controller.left(id, epoch);
        world.sometimes(Sometimes.DRAINED);
        world.quorum().run();
    }

    CompletableFuture<Answer> probe(BrokerImage broker) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        SimulatedNode node = world.node(broker.id());
        world.time()
                .after(
                        1 + world.random().nextInt(40),
                        () -> {
                            boolean silent =
                                    world.cutToController[broker.id()]
                                            || world.cutFromController[broker.id()]
                                            || node.isPaused()
                                            || !node.machineOn();
                            if (silent) {
                                return;
                            }
                            SimulatedProcess process = node.process();
                            answer.complete(
                                    process == null
                                            ? Answer.REFUSED
                                            : process.incarnation().equals(broker.incarnationId())
                                                    ? Answer.ANSWERED
                                                    : Answer.REPLACED);
                            world.quorum().run();
                        });
        return answer;
    }

    @Override
    public void delete(BrokerImage broker, List<Deletion> deletions) {
        SimulatedNode node = world.node(broker.id());
        int most = world.random().nextInt(10) == 0 ? 3_000 : 100;
        world.time()
                .after(
                        1 + world.random().nextInt(most),
                        () -> {
                            SimulatedProcess process = node.process();
                            if (process != null
                                    && process.brokerEpoch() == broker.brokerEpoch()
                                    && !world.cutFromController[broker.id()]) {
                                node.run(process, () -> deletions.forEach(d -> delete(process, d)));
                            }
                        });
    }

    private void delete(SimulatedProcess process, Deletion deletion) {
        Replica replica = process.replica(deletion.replica().partition());
        Following following = replica == null ? null : replica.following();
        if (following != null) {
            world.sometimes(Sometimes.LOG_START_ADOPTED);
            world.trace().add("n" + process.node().id() + " is told " + deletion);
            following.input(
                    new FollowerInput.LogStartRequired(
                            deletion.leaderEpoch(), deletion.startOffset()));
        }
    }

    @Override
    public CompletableFuture<List<Optional<ReplicaReport>>> describe(
            BrokerImage broker, List<TopicIdPartition> partitions) {
        CompletableFuture<List<Optional<ReplicaReport>>> answer = new CompletableFuture<>();
        SimulatedNode node = world.node(broker.id());
        world.time()
                .after(
                        1 + world.random().nextInt(100),
                        () -> {
                            SimulatedProcess process = node.process();
                            if (process == null
                                    || process.brokerEpoch() != broker.brokerEpoch()
                                    || node.isPaused()
                                    || world.cutFromController[broker.id()]) {
                                return;
                            }
                            List<Optional<ReplicaReport>> ends = new ArrayList<>();
                            for (TopicIdPartition id : partitions) {
                                ends.add(process.report(id.partition()));
                            }
                            if (world.trace().isOn()) {
                                world.trace().add("n" + broker.id() + " reports " + ends);
                            }
                            world.time()
                                    .after(
                                            1 + world.random().nextInt(100),
                                            () -> {
                                                answer.complete(ends);
                                                world.quorum().run();
                                            });
                        });
        return answer;
    }
}
