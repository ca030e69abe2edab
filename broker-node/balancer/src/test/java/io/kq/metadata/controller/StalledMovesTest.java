package io.kq.metadata.controller;

import static io.kq.metadata.controller.BalancedCluster.CONFIG;
import static io.kq.metadata.controller.BalancedCluster.MIB;
import static io.kq.metadata.controller.BalancedCluster.MOVE_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.balancer.StalledMove;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Moves that do not finish by themselves, against a real controller. */
class StalledMovesTest {

    private static final Duration SLACK = Duration.ofSeconds(10);

    private final BalancedCluster cluster = new BalancedCluster(1, true);

    private void start(int brokers, int partitions, long partitionBytes) {
        IntStream.range(0, brokers).forEach(id -> cluster.add(id, ""));
        cluster.create("t", partitions, 3, () -> partitionBytes);
    }

    private List<PartitionMove> addAndAwaitMoves(int broker) {
        cluster.add(broker, "");
        cluster.until("moves start", () -> !cluster.run().moves().isEmpty());
        return cluster.run().moves();
    }

    @Test
    void aLostBrokerIsRepairedAlthoughTheEmptiestBrokerCopiesNothing() {
        start(4, 12, 500 * MIB);
        cluster.stuck.add(4);
        addAndAwaitMoves(4);

        cluster.brokers.crash(0);

        cluster.until("broker 0 is replaced", () -> cluster.replicaCounts().get(0) == 0);
        assertThat(cluster.replicaCounts()).containsExactly(0, 12, 12, 12, 0);
    }

    @Test
    void aStalledMoveIsRevertedAndItsTargetIsTriedAgainLater() {
        start(3, 12, 500 * MIB);
        cluster.stuck.add(3);
        addAndAwaitMoves(3);

        cluster.advance(MOVE_TIMEOUT.plus(SLACK));

        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        assertThat(cluster.status().notes())
                .containsExactly(
                        "Reverted after balancer.move.timeout without progress: t-0, t-1. Check the"
                                + " target brokers, or raise balancer.rate and"
                                + " replication.catchup.rate.",
                        "No new replicas for balancer.move.timeout, because a copy made no"
                                + " progress: broker 3.");
        cluster.stuck.clear();
        cluster.advance(MOVE_TIMEOUT);
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(9);
    }

    @Test
    void aCopyThatTakesLongerThanTheTimeoutButProgressesIsLeftAlone() {
        long bytes = 160_000 * MIB;
        IntStream.range(0, 4).forEach(id -> cluster.capacities.put(id, 100 * bytes));
        start(3, 2, bytes);
        List<PartitionMove> moves = addAndAwaitMoves(3);

        cluster.advance(MOVE_TIMEOUT.plus(SLACK));

        assertThat(cluster.run().moves()).isEqualTo(moves);
        cluster.balance();
        assertThat(cluster.copiedBytes).isEqualTo(bytes);
    }

    /** The copy runs for longer than the timeout, so it needs as long to regain its lowest lag. */
    private List<PartitionMove> startLongCopy() {
        long bytes = 200_000 * MIB;
        IntStream.range(0, 4).forEach(id -> cluster.capacities.put(id, 100 * bytes));
        start(3, 2, bytes);
        List<PartitionMove> moves = addAndAwaitMoves(3);
        cluster.advance(MOVE_TIMEOUT.plus(SLACK.multipliedBy(2)));
        return moves;
    }

    @Test
    void aCopyThatIsRecoveringFromASetbackIsLeftAlone() {
        List<PartitionMove> moves = startLongCopy();

        cluster.loseCopies();
        cluster.advance(MOVE_TIMEOUT.plus(SLACK));

        assertThat(cluster.run().moves()).isEqualTo(moves);
        cluster.until("the move ends", () -> cluster.run().moves().isEmpty());
        assertThat(cluster.replicaCounts().get(3)).isOne();
    }

    @Test
    void aCopyThatKeepsStartingAgainIsReverted() {
        startLongCopy();

        for (int restart = 0; restart < 8 && !cluster.run().moves().isEmpty(); restart++) {
            cluster.loseCopies();
            cluster.advance(MOVE_TIMEOUT.multipliedBy(2).dividedBy(3));
        }

        assertThat(cluster.replicaCounts()).containsExactly(2, 2, 2, 0);
    }

    @Test
    void stalledMovesThatCannotBeRevertedDoNotBlockTheirTarget() {
        start(3, 12, 500 * MIB);
        cluster.stalled = true;
        List<PartitionMove> waiting = addAndAwaitMoves(3);
        assertThat(waiting).hasSize(CONFIG.movesPerBrokerMax());
        // The copies join the ISR, but a replica that both moves keep never does.
        int kept =
                IntStream.range(0, 3)
                        .filter(id -> waiting.stream().allMatch(move -> move.after().contains(id)))
                        .findFirst()
                        .orElseThrow();
        cluster.stuck.add(kept);
        cluster.brokers.crash(kept);
        cluster.start(kept);
        cluster.stalled = false;
        List<List<Integer>> elsewhere = Collections.nCopies(4, List.of((kept + 1) % 3));
        cluster.create(
                new CreateTopic("later", 0, 0, elsewhere, Map.of(), false, false), () -> MIB);
        cluster.brokers.call(new BalanceOperation.Control(BalanceCommand.unpin("later")));

        cluster.advance(MOVE_TIMEOUT.minus(SLACK));
        assertThat(cluster.replicaCounts().get(3)).isEqualTo(waiting.size());
        cluster.advance(SLACK.multipliedBy(3));

        assertThat(cluster.run().moves()).containsAll(waiting);
        assertThat(cluster.replicaCounts().get(3)).isGreaterThan(waiting.size());
    }

    @Test
    void stalledMovesThatCannotBeRevertedCountAgainstTheClusterLimit() {
        cluster.add(0, "");
        cluster.create("t", 24, 1, () -> MIB);
        cluster.stalled = true;
        cluster.add(1, "");
        cluster.add(2, "");
        addAndAwaitMoves(3);
        cluster.advance(SLACK);
        List<PartitionMove> waiting = cluster.run().moves();
        assertThat(waiting).hasSize(CONFIG.movesMax());
        // Without a leader they can neither finish nor be reverted.
        cluster.brokers.crash(0);
        List<List<Integer>> elsewhere = Collections.nCopies(12, List.of(1));
        cluster.create(
                new CreateTopic("later", 0, 0, elsewhere, Map.of(), false, false), () -> MIB);
        cluster.brokers.call(new BalanceOperation.Control(BalanceCommand.unpin("later")));

        cluster.advance(MOVE_TIMEOUT.plus(SLACK.multipliedBy(3)));

        assertThat(cluster.run().moves()).containsExactlyInAnyOrderElementsOf(waiting);
        assertThat(cluster.stalledMoves())
                .hasSameSizeAs(waiting)
                .noneMatch(StalledMove::isReverted)
                .allMatch(move -> move.brokers().equals(List.of(0)));
        assertThat(cluster.status().notes())
                .anyMatch(note -> note.contains("count against balancer.max.moves"));

        cluster.stalled = false;
        cluster.start(0);
        cluster.balance();
        assertThat(cluster.stalledMoves()).isEmpty();
    }

    @Test
    void revertedMovesAreReportedBetweenAttemptsUntilOneSucceeds() {
        start(3, 2, 500 * MIB);
        cluster.stuck.add(3);
        TopicPartition moved =
                new TopicPartition("t", addAndAwaitMoves(3).get(0).partition().partition());
        assertThat(cluster.stalledMoves()).isEmpty();

        cluster.advance(MOVE_TIMEOUT.plus(SLACK));
        assertThat(cluster.run().active()).isFalse();
        assertThat(cluster.status().summary())
                .isEqualTo("Balancing is incomplete: 1 move(s) stalled and were reverted.");
        for (int i = 0; i < 2 * MOVE_TIMEOUT.dividedBy(SLACK) - 1; i++) {
            assertThat(cluster.stalledMoves())
                    .containsExactly(new StalledMove(moved, List.of(3), 1));
            cluster.advance(SLACK);
        }
        cluster.advance(SLACK.multipliedBy(2));
        assertThat(cluster.stalledMoves()).containsExactly(new StalledMove(moved, List.of(3), 2));

        cluster.stuck.clear();
        cluster.advance(MOVE_TIMEOUT.plus(SLACK));
        assertThat(cluster.stalledMoves()).isEmpty();
    }

    @Test
    void aRevertedMoveIsForgottenIfNoAttemptFollows() {
        start(3, 2, 500 * MIB);
        cluster.stuck.add(3);
        addAndAwaitMoves(3);
        cluster.advance(MOVE_TIMEOUT.plus(SLACK));
        cluster.command(BalanceCommand.Action.PAUSE);
        assertThat(cluster.stalledMoves()).hasSize(1);

        cluster.advance(MOVE_TIMEOUT.multipliedBy(4));

        assertThat(cluster.stalledMoves()).isEmpty();
    }

    @Test
    void pinningATopicRevertsItsMoves() {
        start(3, 12, 500 * MIB);
        cluster.stalled = true;
        addAndAwaitMoves(3);

        int pinned = cluster.brokers.call(new BalanceOperation.Control(BalanceCommand.pin("t")));

        assertThat(pinned).isEqualTo(12);
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        assertThat(cluster.run().moves()).isEmpty();
    }
}
