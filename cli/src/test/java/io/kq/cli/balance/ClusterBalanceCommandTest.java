package io.kq.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeBalancer;
import io.kq.cli.fake.FakeCluster;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import io.kq.protocol.balance.BalanceStatus.Load;
import io.kq.protocol.balance.BalanceStatus.Move;
import io.kq.protocol.balance.BalanceStatus.Progress;
import io.kq.protocol.balance.BalanceStatus.State;
import io.kq.protocol.balance.MoveReason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterBalanceCommandTest {

    private final FakeCluster cluster = new FakeCluster();
    private final FakeBalancer balancer = cluster.operator().balancer();

    private CommandRun run(String line) {
        return CommandRun.against(cluster).run(line);
    }

    private static BalanceStatus progress(State state, int completed, int remaining) {
        Progress progress =
                new Progress(
                        state != State.IDLE,
                        completed,
                        completed * 1024L,
                        remaining,
                        remaining * 1024L,
                        false);
        return new BalanceStatus(
                state,
                true,
                "Waiting: broker 2 is down.",
                progress,
                List.of(),
                List.of(),
                List.of());
    }

    private static BalanceStatus unbalanced() {
        Move move =
                new Move(
                        new TopicPartition("t", 4),
                        List.of(0, 1),
                        List.of(2, 1),
                        MoveReason.REPLICA_COUNT,
                        "broker 0 has 6 replicas, broker 2 has 0",
                        2048,
                        false);
        return new BalanceStatus(
                State.IDLE,
                false,
                "The cluster is unbalanced.",
                new Progress(false, 0, 0, 3, 6144, false),
                List.of(move),
                List.of(
                        new BrokerLoad(0, new Load(6, 3, 4096), new Load(5, 3, 3072)),
                        new BrokerLoad(2, new Load(0, 0, 0), new Load(3, 0, 6144))),
                List.of("A note."));
    }

    @Test
    void showsThePlanWithReasonsAndSaysWhatItLeavesOut() {
        balancer.reports(unbalanced());
        CommandRun run = run("cluster balance --limit 1");
        assertThat(run.out())
                .isEqualTo(
                        """
                        The cluster is unbalanced. Automatic balancing is off.
                        A note.

                        BROKER  REPLICAS  LEADERS  LOG-SIZE
                        2       0 -> 3    0        0B -> 6.0KiB
                        The 1 of 2 brokers that change most are shown (--limit).

                        PARTITION  FROM  TO   COPIES  STATE    REASON
                        t-4        0,1   2,1  2.0KiB  planned  broker 0 has 6 replicas, broker 2 has 0

                        3 moves to make, 6.0KiB to copy; the first 1 are shown (--limit).
                        """);
        assertThat(run.err()).isEqualTo("  next: kq cluster balance --run\n");
        assertThat(balancer.commands()).isEmpty();
    }

    @Test
    void printsThePlanAsJson() {
        balancer.reports(unbalanced());
        assertThat(run("cluster balance -o json").out())
                .startsWith("{\"state\":\"IDLE\",\"automatic\":false,")
                .contains(
                        "\"remainingMoves\":3",
                        "\"before\":[0,1],\"after\":[2,1],\"reason\":\"REPLICA_COUNT\"")
                .endsWith("\"notes\":[\"A note.\"]}\n");
    }

    @Test
    void runPrintsEachChangeOfProgressUntilTheRunEnds() {
        balancer.reports(
                progress(State.RUNNING, 0, 0),
                progress(State.RUNNING, 1, 3),
                progress(State.RUNNING, 1, 3),
                progress(State.WAITING, 1, 0),
                progress(State.IDLE, 4, 0));
        CommandRun run = run("cluster balance --run");
        assertThat(run.err())
                .isEqualTo("1 of 4 moves, 1.0KiB of 4.0KiB\nWaiting: broker 2 is down.\n");
        assertThat(run.out()).isEqualTo("The run has ended: 4 moves, 4.0KiB copied.\n");
        assertThat(balancer.commands()).containsExactly(BalanceCommand.of(Action.RUN));
    }

    @Test
    void runSaysWhatItLeftUndone() {
        balancer.reports(unbalanced());
        assertThat(run("cluster balance --run").out())
                .isEqualTo("The run has ended: 0 moves, 0B copied.\nA note.\n");
    }

    @Test
    void runDrawsABarOnATerminal() {
        balancer.reports(progress(State.RUNNING, 1, 3), progress(State.IDLE, 4, 0));
        assertThat(CommandRun.against(cluster).onTerminal().run("cluster balance --run").err())
                .startsWith("\r[######------------------] 25% 1 of 4 moves");
    }

    @Test
    void runFailsWhenAnotherClientPauses() {
        balancer.reports(progress(State.PAUSED, 1, 3));
        assertThat(run("cluster balance --run").exitCode()).isEqualTo(ExitCode.PRECONDITION);
    }

    @Test
    void eachActionSendsItsCommand() {
        balancer.reports(progress(State.PAUSED, 0, 0));
        Stream.of(
                        "--pause",
                        "--resume",
                        "--automatic on",
                        "--automatic off",
                        "--pin t",
                        "--run --no-wait")
                .forEach(
                        action -> assertThat(run("cluster balance " + action).exitCode()).isZero());
        assertThat(run("cluster balance --unpin t").out())
                .isEqualTo("Unpinned 2 partitions of t.\n");
        assertThat(run("cluster balance --cancel").out())
                .startsWith("Cancelled: 2 moves reverted. Automatic balancing is paused");
        assertThat(balancer.commands().stream().map(BalanceCommand::action))
                .containsExactly(
                        Action.PAUSE,
                        Action.RESUME,
                        Action.ENABLE_AUTOMATIC,
                        Action.DISABLE_AUTOMATIC,
                        Action.PIN,
                        Action.RUN,
                        Action.UNPIN,
                        Action.CANCEL);
    }

    @Test
    void rejectsContradictoryOptionsBeforeItAsks() {
        Stream.of(
                        "--run --pause",
                        "--automatic yes",
                        "--limit 0",
                        "--limit 1001",
                        "--no-wait",
                        "--run --limit 5")
                .forEach(options ->
                        assertThat(run("cluster balance " + options).exitCode())
                                .as(options)
                                .isEqualTo(ExitCode.USAGE));
        assertThat(balancer.commands()).isEmpty();
    }

    @Test
    void aDecommissionOfSeveralNodesExcludesThemAllAndMovesEachPartitionOnce() {
        cluster.addBroker(1, false);
        cluster.addBroker(2, true);
        cluster.addTopic("t", 1);
        cluster.operator().plans(new TopicPartition("t", 0), List.of(0));
        assertThat(run("node decommission 2,1 -q").out())
                .isEqualTo(
                        """
                        Node 1 is empty and unregistered.
                        Node 2 is empty. Stop its process, then: kq node unregister 2
                        """);
        assertThat(balancer.commands()).containsExactly(BalanceCommand.exclude(List.of(1, 2)));
        assertThat(cluster.operator().asked().stream().filter(asked -> !asked.startsWith("plan")))
                .containsExactly("replicas {t-0=Optional[[0]]}", "drain 2", "unregister 1");
    }
}
