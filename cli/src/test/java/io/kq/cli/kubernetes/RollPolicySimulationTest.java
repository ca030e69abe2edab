package io.kq.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.kubernetes.Pod.State;
import io.kq.cli.kubernetes.RollPolicy.Action;
import io.kq.cli.kubernetes.RollPolicy.Step;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Rolls of controllers and brokers while pods crash, hang and get new targets. */
class RollPolicySimulationTest {

    private static final int FAULTY_STEPS = 200;
    private static final int CALM_STEPS = 400;

    /** One node's pod. It may be absent between its deletion and its replacement. */
    private static final class Slot {
        final int id;
        int revision;
        State state = State.READY;
        boolean exists = true;
        boolean available = true;

        Slot(int id) {
            this.id = id;
        }

        void advance(int target) {
            if (!exists) {
                exists = true;
                revision = target;
                state = State.NOT_RUNNING;
            } else if (state == State.STOPPING) {
                exists = false;
            } else if (state == State.READY) {
                available = true;
            } else {
                state = state == State.NOT_RUNNING ? State.UNREADY : State.READY;
            }
        }

        void become(State next) {
            state = next;
            available = false;
        }
    }

    @Test
    void runningPodIsStoppedOnlyWhileAllOthersAreAvailableAndEveryRollEnds() {
        Long given = Long.getLong("kq.seed");
        int evictions = 0;
        for (long seed = 0; seed < (given == null ? Seeds.count(500) : 1); seed++) {
            evictions += simulate(given == null ? seed : given);
        }
        assertThat(evictions).isPositive();
    }

    private static int simulate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Slot> slots = new ArrayList<>();
        for (int id : List.of(0, 1, 2, 3, 1000, 1001, 1002)) {
            slots.add(new Slot(id));
        }
        int target = 1;
        int evictions = 0;
        for (int i = 0; i < FAULTY_STEPS + CALM_STEPS; i++) {
            Slot slot = slots.get(random.nextInt(slots.size()));
            if (i >= FAULTY_STEPS) {
                for (Slot each : slots) {
                    each.advance(target);
                }
            } else if (random.nextInt(40) == 0) {
                target = random.nextInt(3);
            } else if (random.nextInt(25) == 0 && slot.state != State.STOPPING) {
                slot.become(random.nextBoolean() ? State.NOT_RUNNING : State.UNREADY);
            } else {
                slot.advance(target);
            }
            Step step = decide(slots, target);
            apply(step, slots, target, "-Dkq.seed=" + seed);
            evictions += step.action() == Action.EVICT ? 1 : 0;
        }
        assertThat(decide(slots, target).action()).as("-Dkq.seed=" + seed).isEqualTo(Action.DONE);
        return evictions;
    }

    private static void apply(Step step, List<Slot> slots, int target, String seed) {
        if (step.action() == Action.DONE) {
            assertThat(slots).as(seed).allMatch(slot -> slot.available && slot.revision == target);
        }
        for (Slot slot : slots) {
            if (step.pod().filter(pod -> pod.nodeId() == slot.id).isPresent()) {
                assertThat(slot.revision).as(seed).isNotEqualTo(target);
                if (slot.state != State.NOT_RUNNING) {
                    assertThat(step.action()).as(seed).isEqualTo(Action.EVICT);
                    assertThat(slots).as(seed).allMatch(one -> one.id == slot.id || one.available);
                }
                slot.become(State.STOPPING);
            }
        }
    }

    private static Step decide(List<Slot> slots, int target) {
        List<Pod> pods =
                slots.stream()
                        .filter(slot -> slot.exists)
                        .map(slot ->
                                new Pod(
                                        "pod-" + slot.id,
                                        slot.id,
                                        "",
                                        "",
                                        slot.revision != target,
                                        slot.state))
                        .toList();
        return RollPolicy.next(
                List.of(set(slots.subList(0, 4), true), set(slots.subList(4, 7), true)), pods);
    }

    private static StatefulSet set(List<Slot> slots, boolean observed) {
        int available = (int) slots.stream().filter(slot -> slot.available).count();
        return new StatefulSet("", "", "OnDelete", observed, "", slots.size(), available, Map.of());
    }

    @Test
    void changeThatTheControllerHasNotSeenIsNotMistakenForAFinishedRoll() {
        Pod pod = new Pod("kq-0", 0, "", "", false, State.READY);

        assertThat(
                        RollPolicy.next(List.of(set(List.of(new Slot(0)), false)), List.of(pod))
                                .action())
                .isEqualTo(Action.WAIT);
    }
}
