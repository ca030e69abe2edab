package io.kq.protocol.schema;

/** How a subject's new version must relate to its existing ones. */
public enum Compatibility {
    NONE,
    /** The new version reads data written with the latest one. */
    BACKWARD,
    /** The new version reads data written with any existing one. */
    BACKWARD_TRANSITIVE,
    /** The latest version reads data written with the new one. */
    FORWARD,
    /** Every existing version reads data written with the new one. */
    FORWARD_TRANSITIVE,
    /** Backward and forward. */
    FULL,
    /** Backward and forward, with every existing version. */
    FULL_TRANSITIVE,
    /** Only in responses: a value of a later version. */
    UNKNOWN;

    /** Whether the new version must read old data. */
    public boolean isBackward() {
        return this != NONE && this != FORWARD && this != FORWARD_TRANSITIVE;
    }

    /** Whether old versions must read new data. */
    public boolean isForward() {
        return this != NONE && this != BACKWARD && this != BACKWARD_TRANSITIVE;
    }

    /** Whether all existing versions count, and not only the latest. */
    public boolean isTransitive() {
        return this == BACKWARD_TRANSITIVE || this == FORWARD_TRANSITIVE || this == FULL_TRANSITIVE;
    }
}
