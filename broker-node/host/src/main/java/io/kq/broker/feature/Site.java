package io.kq.broker.feature;

/** Where a feature can serve HTTP. The node opens the ports before any feature starts. */
public enum Site {
    /** The paths of the admin port that nothing else serves. */
    CONSOLE,
    /** The schema registry's paths on the admin port. */
    REGISTRY_ON_ADMIN,
    /** All of {@code schema.registry.listener}. */
    REGISTRY_LISTENER
}
