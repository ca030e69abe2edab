package io.kq.broker.partition.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A process's work on files. It takes time and runs in order, so a crash can come before it. */
final class FileWork {

    private final World world;
    private final BiConsumer<Integer, Runnable> later;
    private final Deque<Runnable> queue = new ArrayDeque<>();

    /** {@code later} runs an action after so many milliseconds, if the process still lives. */
    FileWork(World world, BiConsumer<Integer, Runnable> later) {
        this.world = world;
        this.later = later;
    }

    /** The work is dropped unless it is still {@code wanted} when its turn comes. */
    void add(int millisMax, BooleanSupplier wanted, Runnable work) {
        queue.add(() -> {
            if (wanted.getAsBoolean()) {
                work.run();
            }
        });
        // Now and then the threads are busy, long enough for other faults to strike meanwhile.
        int most = world.random().nextInt(10) == 0 ? millisMax + 300 : millisMax;
        later.accept(1 + world.random().nextInt(most), () -> queue.remove().run());
    }
}
