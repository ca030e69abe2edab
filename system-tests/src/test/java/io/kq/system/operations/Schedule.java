package io.kq.system.operations;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** One run: a pure function of its seed. */
record Schedule(long seed, int minIsr, List<Step> steps) {

    static final int NODES = 3;

    /** The operations that take turns, by seed; kills and restarts are part of most of them. */
    static final List<Operation> FEATURED =
            Arrays.stream(Operation.values())
                    .filter(each -> each != Operation.KILL && each != Operation.RESTART)
                    .toList();

    /**
     * @param victim the node that the operation is about
     * @param second another node, for operations that need one
     */
    record Step(Operation operation, int victim, int second) {

        int third() {
            return NODES * (NODES - 1) / 2 - victim - second;
        }
    }

    Schedule {
        steps = List.copyOf(steps);
    }

    /**
     * A featured operation, a random one and a kill, in random order. Any 20 consecutive seeds
     * feature every operation with {@code min.insync.replicas} 1 and 2.
     */
    static Schedule of(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        List<Operation> operations = new ArrayList<>();
        operations.add(FEATURED.get(Math.floorMod(seed, FEATURED.size())));
        List<Operation> all = List.of(Operation.values());
        operations.add(all.get(random.nextInt(all.size())));
        Collections.rotate(operations, random.nextInt(operations.size()));
        operations.add(random.nextInt(operations.size() + 1), Operation.KILL);
        return of(seed, operations);
    }

    /** These operations; the seed chooses the rest. */
    static Schedule of(long seed, List<Operation> operations) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>();
        for (Operation operation : operations) {
            int victim = random.nextInt(NODES);
            steps.add(new Step(operation, victim, (victim + random.nextInt(1, NODES)) % NODES));
        }
        int minIsr = 1 + Math.floorMod(Math.floorDiv(seed, FEATURED.size()), 2);
        return new Schedule(seed, minIsr, steps);
    }

    boolean has(Operation operation) {
        return steps.stream().anyMatch(step -> step.operation() == operation);
    }

    @Override
    public String toString() {
        return "-Dkq.seed="
                + seed
                + " min.insync.replicas="
                + minIsr
                + " "
                + steps.stream().map(step -> step.operation() + "@" + step.victim()).toList();
    }
}
