package io.kq.broker.disk;

import static io.kq.metadata.controller.DiskReport.Condition.HEALTHY;
import static io.kq.metadata.controller.DiskReport.Condition.SLOW;
import static io.kq.metadata.controller.DiskReport.Condition.STALLED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.disk.SimulatedDisks.Change;
import io.kq.broker.disk.SimulatedDisks.Node;
import io.kq.broker.health.DiskFindings;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DiskWatchSimulationTest {
    private static final double NEVER = 1e6;

    private static void simulate(
            LongFunction<SimulatedDisks> cluster, Consumer<SimulatedDisks> scenario) {
        Long only = Long.getLong("kq.seed");
        LongStream seeds =
                only == null
                        ? LongStream.range(0, Seeds.count(Integer.getInteger("kq.disk.seeds", 10)))
                        : LongStream.of(only);
        seeds.forEach(seed -> {
            try {
                scenario.accept(cluster.apply(seed));
            } catch (AssertionError e) {
                throw new AssertionError("-Dkq.seed=" + seed + ": " + e.getMessage(), e);
            }
        });
    }

    private static void simulate(Consumer<SimulatedDisks> scenario) {
        simulate(seed -> new SimulatedDisks(seed, 3, 3 + (int) (seed % 3), true), scenario);
    }

    @Test
    void healthyNodesCallNobody() {
        simulate(world -> {
            assertThat(world.runUntil(60)).isEmpty();
            assertThat(world.exchanges).isZero();
        });
    }

    @Test
    void stalledNodeStepsAsideWithinFourSecondsAndReturns() {
        simulate(world -> {
            Node victim = world.anyNode();
            double from = world.between(2, 30);
            double to = from + world.between(5, 70);
            victim.disk = world.stalled(from, to);
            List<Change> changes = world.runUntil(to + 30);
            assertThat(changes)
                    .allMatch(change -> change.nodeId() == victim.id)
                    .extracting(Change::condition)
                    .containsExactly(STALLED, HEALTHY);
            assertThat(changes.get(0).at() - from).isBetween(3.0, 4.0);
            assertThat(changes.get(1).at() - to).isBetween(4.0, 6.0);
        });
    }

    @Test
    void slowNodeIsFoundWithinThirtySecondsAndReturns() {
        simulate(world -> {
            Node victim = world.anyNode();
            double from = world.between(0, 60);
            victim.disk = world.slow(from, 120, world.between(0.1, 1.4));
            List<Change> changes = world.runUntil(180);
            assertThat(changes)
                    .allMatch(change -> change.nodeId() == victim.id)
                    .extracting(Change::condition)
                    .containsExactly(SLOW, HEALTHY);
            assertThat(changes.get(0).at() - from).isBetween(5.0, 25.0);
            assertThat(changes.get(1).at()).isGreaterThan(150);
        });
    }

    @Test
    void slowNodeDisconnectsItsClientsOnceWithinThirtySeconds() {
        simulate(world -> {
            Node victim = world.anyNode();
            double from = world.between(0, 60);
            victim.disk = world.slow(from, 120, world.between(0.1, 1.4));
            double verdict = world.runUntil(180).get(0).at();
            assertThat(victim.disconnections).hasSize(1);
            assertThat(victim.disconnections.get(0)).isBetween(verdict + 2, from + 30);
            assertThat(world.nodes)
                    .allMatch(node -> node == victim || node.disconnections.isEmpty());
        });
    }

    @Test
    void slowDiskWithLongOutliersIsDemotedAndNotFenced() {
        simulate(world -> {
            world.anyNode().disk =
                    at -> at > 5 && world.between(0, 1) < 0.2 ? world.between(3, 7) : 0.25;
            assertThat(world.runUntil(60)).extracting(Change::condition).containsExactly(SLOW);
        });
    }

    @Test
    void recentStallOfAPeerDoesNotExcuseASlowDisk() {
        simulate(world -> {
            world.nodes.get(0).disk = world.stalled(5, 20);
            world.nodes.get(1).disk = world.slow(25, NEVER, 0.2);
            assertThat(world.runUntil(50))
                    .extracting(Change::condition)
                    .containsExactly(STALLED, HEALTHY, SLOW);
        });
    }

    @Test
    void stallOfASharedDiskMovesNothing() {
        simulate(world -> {
            double from = world.between(2, 20);
            double to = from + world.between(2, 40);
            for (Node node : world.nodes) {
                node.disk = world.stalled(from + world.between(0, 0.5), to + world.between(0, 5));
            }
            assertThat(world.runUntil(90)).isEmpty();
        });
    }

    @Test
    void unequallyBusyDisksMoveNothing() {
        simulate(world -> {
            double latency = world.between(0.03, 1);
            for (Node node : world.nodes) {
                node.disk =
                        world.slow(
                                world.between(30, 31),
                                world.between(80, 88),
                                latency * world.between(1, 3));
            }
            assertThat(world.runUntil(120)).isEmpty();
        });
    }

    @Test
    void disksThatAreAllVerySlowAreReportedAlthoughNothingMoves() {
        simulate(world -> {
            double latency = world.between(1, 12);
            world.nodes.forEach(
                    node -> node.disk = at -> at > 5 && at < 100 ? latency : world.healthy());
            for (int second = 45; second < 100; second++) {
                assertThat(world.runUntil(second)).isEmpty();
                assertThat(world.nodes).allMatch(node -> node.slowFindings().size() == 1);
            }
            world.runUntil(120);
            assertThat(world.nodes).allMatch(node -> node.slowFindings().isEmpty());
        });
    }

    @Test
    void busyDisksAndASinglePauseAreNotReported() {
        simulate(world -> {
            double pause = world.between(3, 30);
            for (Node node : world.nodes) {
                node.disk = at -> at > 30 && at < 31 ? pause : world.between(0.05, 0.4);
            }
            for (int second = 1; second < 90; second++) {
                world.runUntil(second);
                assertThat(world.nodes).allMatch(node -> node.slowFindings().isEmpty());
            }
        });
    }

    @Test
    void periodicSyncsAtDifferentTimesMoveNothing() {
        simulate(world -> {
            double utilization = world.between(0.2, 0.95);
            for (Node node : world.nodes) {
                double first = world.between(0, 30);
                // The load begins after 30 s. Each sync writes what has gathered since the
                // last one.
                node.disk =
                        at -> {
                            double since = at - 30 - first;
                            boolean syncing =
                                    since >= 0
                                            && since % 30 < utilization * (since < 30 ? first : 30);
                            return syncing ? world.between(0.2, 0.6) : world.healthy();
                        };
            }
            assertThat(world.runUntil(150)).isEmpty();
        });
    }

    @Test
    void busyBrokersAreNotComparedWithIdleControllers() {
        simulate(
                seed -> new SimulatedDisks(seed, 3, 5, false),
                world -> {
                    world.nodes
                            .subList(3, 5)
                            .forEach(node -> node.disk = world.slow(5, NEVER, 0.3));
                    assertThat(world.runUntil(60)).isEmpty();
                });
    }

    @Test
    void nodeThatIsStarvedOfProcessorsStays() {
        simulate(world -> {
            double gap = Math.exp(world.between(Math.log(0.05), Math.log(8)));
            world.anyNode().descheduled = at -> at < 25 || at > 90 ? 0 : world.between(0, gap);
            assertThat(world.runUntil(120)).isEmpty();
        });
    }

    @Test
    void nodeThatIsPausedDuringAProbeStays() {
        simulate(world -> {
            Node victim = world.anyNode();
            double pause = world.between(3, 30);
            victim.disk = world.slow(5, 7, 1.2);
            victim.descheduled = at -> at > 6.5 && at < 7 ? pause : 0;
            assertThat(world.runUntil(60)).isEmpty();
        });
    }

    @Test
    void onlyVoterStaysAndNamesItsDirectory() {
        simulate(
                seed -> new SimulatedDisks(seed, 1, 1 + (int) (seed % 3), true),
                world -> {
                    world.nodes.get(0).disk = world.stalled(5, NEVER);
                    assertThat(world.runUntil(40)).isEmpty();
                    assertThat(DiskFindings.ofBlocked(0, world.nodes.get(0).blocked()))
                            .singleElement()
                            .matches(finding -> finding.problem().contains("/data"));
                });
    }

    @Test
    void voterThatTheQuorumNeedsStays() {
        simulate(world -> {
            world.nodes.get(1).descheduled = at -> at < 4 ? 0 : NEVER;
            world.nodes.get(0).disk = world.stalled(5, NEVER);
            assertThat(world.runUntil(30)).isEmpty();
        });
    }

    @Test
    void voterReturnsWhenTheQuorumNeedsIt() {
        simulate(world -> {
            world.nodes.get(1).descheduled = at -> at < 15 ? 0 : NEVER;
            world.nodes.get(0).disk = world.stalled(5, NEVER);
            assertThat(world.runUntil(25))
                    .extracting(Change::condition)
                    .containsExactly(STALLED, HEALTHY);
        });
    }

    @Test
    void diskThatKeepsStallingStaysOut() {
        simulate(world -> {
            double period = world.between(8, 35);
            world.anyNode().disk = at -> world.healthy() + Math.max(0, 5 - at % period);
            assertThat(world.runUntil(240))
                    .hasSizeBetween(1, 7)
                    .last()
                    .matches(change -> change.condition() == STALLED);
        });
    }

    @Test
    void diskNearTheThresholdDoesNotFlap() {
        simulate(world -> {
            world.anyNode().disk = at -> 0.06 + 0.025 * Math.sin(at / 12);
            assertThat(world.runUntil(240)).extracting(Change::condition).containsExactly(SLOW);
        });
    }

    @Test
    void settingsEndBothConditions() {
        simulate(
                seed -> new SimulatedDisks(seed, 3, 6, true),
                world -> {
                    world.nodes.get(4).disk = world.stalled(5, NEVER);
                    world.nodes.get(5).disk = world.slow(5, NEVER, 0.9);
                    world.runUntil(30);
                    world.rules = new DiskRules(false, Duration.ofSeconds(3), false);
                    assertThat(world.runUntil(60))
                            .extracting(Change::condition)
                            .containsExactly(STALLED, SLOW, HEALTHY, HEALTHY);
                });
    }
}
