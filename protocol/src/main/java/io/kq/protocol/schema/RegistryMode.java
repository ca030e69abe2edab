package io.kq.protocol.schema;

/** Which changes the registry, or one subject, accepts. */
public enum RegistryMode {
    READWRITE,
    READONLY,
    /** As the global mode: read-only, even for subjects that have a mode of their own. */
    READONLY_OVERRIDE,
    /** Registrations state their id, and compatibility is not checked. */
    IMPORT,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
