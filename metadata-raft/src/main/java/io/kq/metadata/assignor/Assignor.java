package io.kq.metadata.assignor;

/**
 * Computes the target assignment of a consumer group. Pure: the same group gives the same result.
 */
@FunctionalInterface
public interface Assignor {

    /**
     * Gives each partition that at least one member subscribes to exactly one of those that do.
     *
     * @return a share for each member of {@code group}, perhaps empty
     */
    TargetAssignment assign(GroupSpec group);
}
