package io.kq.metadata.raft;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutTimer;

/**
 * Cleans up what Ratis leaves in a JVM after its last server has closed: timer threads and a system
 * property. That matters only where the JVM outlives its nodes. Create it before the first server.
 */
public final class RatisGlobals {

    /** Set when the first server starts, for the static initializer of Ratis' own Netty. */
    private static final String PROPERTY =
            "org.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads";

    private final boolean propertyWasSet = System.getProperty(PROPERTY) != null;

    /**
     * Removes the timer threads and the property. No server may be running; one that starts later
     * gets new timers.
     */
    public void release() {
        if (!propertyWasSet) {
            System.clearProperty(PROPERTY);
        }
        replaceTimers();
    }

    private static void replaceTimers() {
        try {
            Field field = TimeoutTimer.class.getDeclaredField("timers");
            field.setAccessible(true);
            List<?> old = (List<?>) field.get(TimeoutTimer.getInstance());
            List<MemoizedSupplier<Timer>> fresh = new ArrayList<>();
            for (int i = 0; i < old.size(); i++) {
                String name = "timer" + i;
                fresh.add(MemoizedSupplier.valueOf(() -> new Timer(name, true)));
            }
            field.set(TimeoutTimer.getInstance(), List.copyOf(fresh));
            for (Object each : old) {
                MemoizedSupplier<?> timer = (MemoizedSupplier<?>) each;
                if (timer.isInitialized()) {
                    ((Timer) timer.get()).cancel();
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis keeps its timers elsewhere", e);
        }
    }
}
