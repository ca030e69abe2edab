package io.kq.protocol.schema;

/** Whether a version is deleted. */
public enum VersionState {
    LIVE,
    /** Hidden from its subject, but its schema is still readable by id. */
    SOFT_DELETED,
    /** Permanently deleted. */
    PURGED,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
