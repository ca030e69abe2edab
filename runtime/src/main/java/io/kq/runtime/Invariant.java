package io.kq.runtime;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Checks that stay on in production: a false one is a bug of kq, never of its caller's input. It is
 * reported before {@link BrokenInvariantException} is thrown, because a future or a library may
 * discard the exception.
 *
 * <p>A check that passes allocates nothing, unless {@link #check} is given primitives or more than
 * two arguments to format. On a hot path, compare numbers with {@link #checkOrder} and {@link
 * #checkEqual}.
 */
public final class Invariant {

    private Invariant() {}

    /**
     * Checks a condition.
     *
     * @param format as in {@link String#format}
     */
    @FormatMethod
    public static void check(boolean condition, String format, Object... arguments) {
        if (!condition) {
            throw broken(format, arguments);
        }
    }

    /** The same without an array. */
    @FormatMethod
    public static void check(boolean condition, String format, Object argument) {
        if (!condition) {
            throw broken(format, argument);
        }
    }

    /** The same without an array. */
    @FormatMethod
    public static void check(boolean condition, String format, Object first, Object second) {
        if (!condition) {
            throw broken(format, first, second);
        }
    }

    /**
     * Checks that {@code lower <= upper}.
     *
     * @param rule names both sides, such as {@code "log start <= log end"}
     * @param subject what the numbers belong to, such as a partition
     */
    public static void checkOrder(long lower, long upper, String rule, Object subject) {
        if (lower > upper) {
            throw broken("%s, but %d > %d in %s", rule, lower, upper, subject);
        }
    }

    /** As {@link #checkOrder}, for {@code left == right}. */
    public static void checkEqual(long left, long right, String rule, Object subject) {
        if (left != right) {
            throw broken("%s, but %d != %d in %s", rule, left, right, subject);
        }
    }

    /** Checks that the calling thread holds the lock of {@code subject}. */
    public static void checkHeld(ReentrantLock lock, Object subject) {
        check(lock.isHeldByCurrentThread(), "the caller must hold the lock of %s", subject);
    }

    /** Checks that it does not, before a callback or a lock that must be taken first. */
    public static void checkNotHeld(ReentrantLock lock, Object subject) {
        check(!lock.isHeldByCurrentThread(), "the caller must not hold the lock of %s", subject);
    }

    /** As {@link #checkHeld}, for a {@code synchronized} monitor. */
    public static void checkMonitorHeld(Object monitor, Object subject) {
        check(Thread.holdsLock(monitor), "the caller must hold the lock of %s", subject);
    }

    /** As {@link #checkNotHeld}, for a {@code synchronized} monitor. */
    public static void checkMonitorNotHeld(Object monitor, Object subject) {
        check(!Thread.holdsLock(monitor), "the caller must not hold the lock of %s", subject);
    }

    /** Checks that the calling thread is the event loop that owns {@code subject}. */
    public static void checkOnLoop(EventLoop loop, Object subject) {
        check(loop.isCurrent(), "the caller must be on the event loop of %s", subject);
    }

    @FormatMethod
    private static BrokenInvariantException broken(String format, Object... arguments) {
        BrokenInvariantException broken =
                new BrokenInvariantException(String.format(Locale.ROOT, format, arguments));
        Bugs.record("Failed an invariant check", broken);
        return broken;
    }
}
