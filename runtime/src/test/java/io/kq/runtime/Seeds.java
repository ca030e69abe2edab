package io.kq.runtime;

/**
 * How many seeds a simulation runs: at most a fifth in plain {@code mvn verify}, and otherwise all.
 */
public final class Seeds {

    private static final int QUICK_DIVISOR = 5;
    private static final int COSTLY_DIVISOR = 50;

    private Seeds() {}

    /** Whether this is the quick run, in which rare events may not occur. */
    public static boolean isQuick() {
        return Boolean.getBoolean("kq.quick");
    }

    /** The count for this run, given that of the full run. */
    public static int count(int full) {
        return isQuick() ? Math.max(1, full / QUICK_DIVISOR) : full;
    }

    /** The same for a simulation that would take seconds with a fifth of its seeds. */
    public static int countCostly(int full) {
        return isQuick() ? Math.max(1, full / COSTLY_DIVISOR) : full;
    }
}
