package io.kq.broker.partition.simulation;

/**
 * What the simulation's own shells around the production code do. A {@link Canary} turns one off.
 *
 * @param rolesFromOwnImages a process takes roles only from images that show its registration (rule
 *     33)
 * @param reportsPreviousEpoch a registration names the broker epoch of the last clean stop
 * @param trustsSameBoot a crashed process is clean if the machine has not rebooted
 * @param acknowledgesDurable with fsync, what counts is on the disk
 */
public record Rules(
        boolean rolesFromOwnImages,
        boolean reportsPreviousEpoch,
        boolean trustsSameBoot,
        boolean acknowledgesDurable) {

    public static final Rules STANDARD = new Rules(true, true, false, true);
}
