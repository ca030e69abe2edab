package io.kq.broker.partition.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Runs seeds; a seed that fails is run again to be read. */
final class Schedules {

    static {
        // What the controllers of some thousand clusters have to say is of no use to anybody.
        Logger controllers = (Logger) LoggerFactory.getLogger("io.kq.metadata.controller");
        controllers.setLevel(Level.OFF);
    }

    /** Faults that befall every cluster, and often; by their names, with commas. Else: any. */
    private static final Set<Fault> FOCUS =
            Fault.parse(System.getProperty("kq.replication.focus", ""));

    private Schedules() {}

    /** Runs a seed and adds what happened to {@code seen}. */
    static void run(long seed, Rules rules, Map<Sometimes, Integer> seen) {
        run(seed, rules, FOCUS, seen);
    }

    /** The same with faults that the schedule certainly has. */
    static void run(long seed, Rules rules, Set<Fault> focus, Map<Sometimes, Integer> seen) {
        World world = new World(seed, rules, focus, false);
        try {
            world.run();
        } catch (AssertionError | RuntimeException failure) {
            throw told(seed, rules, focus, failure);
        }
        world.seen().forEach((what, count) -> seen.merge(what, count, Integer::sum));
    }

    /** The invariant that these rules break with this seed, and how; null: none. */
    static @Nullable String violation(
            long seed, Rules rules, Set<Fault> focus, Map<Sometimes, Integer> seen) {
        try {
            World world = new World(seed, rules, focus, false);
            world.run();
            world.seen().forEach((what, count) -> seen.merge(what, count, Integer::sum));
            return null;
        } catch (AssertionError | RuntimeException failure) {
            return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        }
    }

    /** Runs a seed with everything told. */
    static void replay(long seed, Rules rules) {
        replay(seed, rules, FOCUS);
    }

    static void replay(long seed, Rules rules, Set<Fault> focus) {
        World world = new World(seed, rules, focus, true);
        try {
            world.run();
        } finally {
            System.out.println(world.report());
        }
    }

    private static AssertionError told(
            long seed, Rules rules, Set<Fault> focus, Throwable failure) {
        World again = new World(seed, rules, focus, true);
        try {
            again.run();
        } catch (AssertionError | RuntimeException same) {
            // The same: a schedule is a function of its seed.
        }
        return new AssertionError(
                failure.getMessage()
                        + "\n"
                        + again.report()
                        + "\n"
                        + failure.getMessage()
                        + "\nagain with -Dkq.replication.seed="
                        + seed
                        + (focus.isEmpty() ? "" : " and the focus " + focus),
                failure);
    }
}
